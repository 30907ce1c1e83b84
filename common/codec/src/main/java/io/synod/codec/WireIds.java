package io.synod.codec;

/**
 * The number of each type in messages and in the journal. A number never changes its meaning: a new
 * type gets a free number in the range of its family, and the number of a removed type is not used
 * again. Numbers up to 125 take one byte. Kryo uses those below 16 itself; they are never valid
 * here.
 */
final class WireIds {
  // The register: 16 to 31.
  static final int PREPARE = 16;
  static final int PROMISE = 17;
  static final int START_BALLOT = 18;
  static final int BALLOT_STARTED = 19;
  static final int ACCEPT = 20;
  static final int ACCEPTED = 21;
  static final int CONFIRM_LEADERSHIP = 22;
  static final int LEADERSHIP_CONFIRMED = 23;
  static final int NACK = 24;
  static final int REQUEST_READ_LEASE = 25;
  static final int READ_LEASE_GRANTED = 26;

  // The election: 32 to 39.
  static final int ALIVE = 32;
  static final int RECOVERED = 33;
  static final int REQUEST_LEASE = 34;
  static final int LEASE_GRANTED = 35;
  static final int LEASE_RELEASED = 36;

  // Broadcast: 40 to 50.
  static final int DECIDED = 40;
  static final int NODE_PROGRESS = 41;
  static final int FETCH_DECISIONS = 42;
  static final int DECISIONS = 43;
  static final int SNAPSHOT_OFFER = 44;
  static final int FETCH_SNAPSHOT_CHUNK = 45;
  static final int SNAPSHOT_CHUNK = 46;
  static final int FETCH_SNAPSHOT = 47;
  static final int SNAPSHOT_PENDING = 48;
  static final int FETCH_FEED = 49;
  static final int FEED_PART = 50;

  // The level of the log: 53 to 55.
  static final int ALLOWED_LEVEL = 53;
  static final int RAISE_LEVEL = 54;
  static final int LOG_FORMAT = 55;

  // The replicated state machine: 51, 52, and 56 to 63.
  static final int MACHINE_PROGRESS = 51;
  static final int MACHINE_REPORT = 52;
  static final int FORWARD = 56;
  static final int FORWARD_REFUSED = 57;
  static final int READ_INDEX = 58;
  static final int READ_INDEX_REPLY = 59;
  static final int LEASE_READ_INDEX = 60;
  static final int REQUEST_TIME = 61;
  static final int TIME_REPLY = 62;
  static final int SKIP = 63;

  // Admission: 64, 65, 71, 94 and 95.
  static final int ANNOUNCE_STORE = 64;
  static final int KNOWN_STORE = 65;
  static final int COMPARE_SETTINGS = 94;
  static final int SETTINGS_EQUAL = 95;
  static final int STORE_LOST = 71;

  // Reconfiguration: 66 to 70.
  static final int CONFIGURATION_ACTIVE = 66;
  static final int REQUEST_RECONFIGURATION = 67;
  static final int RECONFIGURATION_PROGRESS = 68;
  static final int CHANGE_SIGNAL = 69;
  static final int NOTICE = 70;
  static final int INSPECT_MASTER = 170;
  static final int MASTER_INSPECTED = 171;

  // What is under way: 172 to 179.
  static final int ARRIVING = 172;
  static final int RECEIVING = 173;
  static final int PROBE = 174;
  static final int ECHO = 175;
  static final int AWAIT_FORWARDED = 176;
  static final int FORWARDED_DECIDED = 177;

  // Clients: 72 to 93.
  static final int OPEN_SESSION = 72;
  static final int SESSION_OPENED = 73;
  static final int SUBMIT = 74;
  static final int RESULT = 75;
  static final int QUERY = 76;
  static final int QUERY_RESULT = 77;
  static final int REFUSAL = 78;
  static final int PING = 79;
  static final int PONG = 80;
  static final int MEMBERS = 81;
  static final int WORKING = 82;
  static final int STALLED = 83;
  static final int RESULTS = 84;
  static final int READ_LOG = 85;
  static final int LOG_RESULT = 86;
  static final int HOSTS = 87;
  static final int OPEN_CHANNEL = 88;
  static final int CLOSE_CHANNEL = 89;
  static final int CHANNEL_STATE = 90;
  static final int IN_CHANNEL = 91;
  static final int JOIN = 92;
  static final int JOINING = 93;

  // The journal: 96 to 119.
  static final int EPOCH_STARTED = 96;
  static final int PROMISED = 97;
  static final int VOTED = 98;
  static final int STORED_PHASE_1C = 99;
  static final int LEARNED = 100;
  static final int DECIDED_UP_TO = 101;
  static final int PEER_STORE_SEEN = 102;
  static final int STORE_CONFIRMED = 103;
  static final int CHECKPOINT = 104;
  static final int HIGHEST_DECIDED_BALLOT = 105;
  static final int ACTIVATED = 106;
  static final int REGISTER_COPY = 107;
  static final int ABD_REWRITE_START = 108;
  static final int CLOCK_OFFSET = 109;
  /** No type: precedes the version of a record, if that is above 1. */
  static final int RECORD_FORMAT = 119;

  // Atomic registers: 120 to 125.
  static final int READ = 120;
  static final int READ_ACK = 121;
  static final int WRITE = 122;
  static final int WRITE_ACK = 123;
  static final int COMPLETE = 124;

  // What peers remember of a store, as messages and in the journal: 144 to 159.
  static final int REQUEST_MARK = 144;
  static final int MARK = 145;
  static final int RECORD_START = 146;
  static final int START_RECORDED = 147;
  static final int LOG_STATE = 148;
  static final int LOG_DIFFERS = 149;
  static final int RUNNING_SETTINGS = 150;
  static final int COMMON_HEARTBEAT = 151;
  static final int RECENT_STARTS = 152;
  static final int PEER_STORE = 153;
  static final int OLD_COPY = 154;

  // Plugins: 160 and 161.
  static final int PLUGIN_MESSAGE = 160;
  static final int PLUGIN_RECORD = 161;

  // The comparison of states and results: 180 to 184.
  static final int REQUEST_STATE_HASH = 180;
  static final int STATE_HASH = 181;
  static final int RESULT_SUM = 182;
  static final int REQUEST_RESULTS = 183;
  static final int RESULT_LIST = 184;

  static final int RELAYED_ACCEPT = 185;

  // Hosts: 190 to 199.
  static final int HOST_HEARTBEAT = 190;
  static final int ENVELOPE = 191;
  static final int MISSING = 192;
  static final int CALL = 193;
  static final int ANSWER = 194;

  static final int LABELED = 200;
  static final int ANNOUNCE_CLUSTER = 201;

  static final int INSPECT_CONFIGURATION = 220;
  static final int CONFIGURATION_INSPECTED = 221;

  private WireIds() {}
}
