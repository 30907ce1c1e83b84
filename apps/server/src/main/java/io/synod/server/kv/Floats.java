package io.synod.server.kv;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;

/**
 * Adds numbers as Redis does on x86: with 64 binary digits, and 17 decimal digits after the point.
 * Computes with whole numbers, so that all replicas get the same result.
 */
final class Floats {
  private static final int BINARY_DIGITS = 64;
  private static final int DECIMALS = 17;
  private static final int MAX_TEXT = 5 << 10;
  /** The largest power of ten of such a number. */
  private static final int MAX_POWER = 4932;
  private static final Pattern NUMBER =
      Pattern.compile("[+-]?(\\d++\\.?\\d*+|\\.\\d+)([eE][+-]?\\d{1,9})?");
  private static final Pattern INFINITE =
      Pattern.compile("[+-]?inf(inity)?", Pattern.CASE_INSENSITIVE);

  private Floats() {}

  /**
   * The sum of two numbers in decimal digits. Counts work for {@code store}, because the time grows
   * with the square of the number of digits.
   */
  static byte[] add(KeyValueStore store, byte[] value, byte[] increment) throws KvError {
    BigDecimal sum = rounded(parse(store, value).add(parse(store, increment)));
    BigDecimal shown = sum.setScale(DECIMALS, RoundingMode.HALF_EVEN).stripTrailingZeros();
    return shown.toPlainString().getBytes(StandardCharsets.US_ASCII);
  }

  private static BigDecimal parse(KeyValueStore store, byte[] bytes) throws KvError {
    String text = new String(bytes, StandardCharsets.ISO_8859_1);
    if (INFINITE.matcher(text).matches()) {
      throw new KvError("ERR increment would produce NaN or Infinity");
    }
    if (text.length() >= MAX_TEXT || !NUMBER.matcher(text).matches()) {
      throw notFloat();
    }
    store.work((long) text.length() * text.length());
    BigDecimal number = new BigDecimal(text);
    long power = (long) number.precision() - number.scale();
    if (number.signum() != 0 && Math.abs(power) > MAX_POWER) {
      throw notFloat();
    }
    store.work(power * power);
    return rounded(number);
  }

  private static KvError notFloat() {
    return new KvError("ERR value is not a valid float");
  }

  /** The nearest number with 64 binary digits. */
  private static BigDecimal rounded(BigDecimal number) {
    if (number.signum() == 0) {
      return BigDecimal.ZERO;
    }
    BigDecimal size = number.abs();
    int shift = BINARY_DIGITS - binaryDigits(size);
    BigInteger digits = scaled(size, shift);
    if (digits.bitLength() > BINARY_DIGITS) { // rounded up to the next power of two
      shift--;
      digits = scaled(size, shift);
    }
    BigDecimal nearest = new BigDecimal(digits);
    BigDecimal factor = new BigDecimal(BigInteger.ONE.shiftLeft(Math.abs(shift)));
    nearest = shift < 0 ? nearest.multiply(factor) : nearest.divide(factor);
    return number.signum() < 0 ? nearest.negate() : nearest;
  }

  /** The binary digits before the point; negative if there are zeros after it. */
  private static int binaryDigits(BigDecimal size) {
    BigInteger whole = size.toBigInteger();
    if (whole.signum() > 0) {
      return whole.bitLength();
    }
    BigInteger inverse = BigDecimal.ONE.divide(size, MathContext.DECIMAL128).toBigInteger();
    return 1 - inverse.bitLength();
  }

  /** {@code size} times 2^{@code shift}, rounded to a whole number. */
  private static BigInteger scaled(BigDecimal size, int shift) {
    BigDecimal factor = new BigDecimal(BigInteger.ONE.shiftLeft(Math.abs(shift)));
    return shift < 0 ? size.divide(factor, 0, RoundingMode.HALF_EVEN).toBigInteger()
        : size.multiply(factor).setScale(0, RoundingMode.HALF_EVEN).toBigInteger();
  }
}
