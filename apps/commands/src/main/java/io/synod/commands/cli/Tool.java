package io.synod.commands.cli;

import java.util.concurrent.Callable;

/**
 * A command that another jar adds to the command line. {@code ServiceLoader} finds it. Its class
 * has picocli's annotation {@code @Command} and a public constructor without parameters.
 */
public interface Tool extends Callable<Integer> {}
