package replog;

/** A command, with the term of the leader that appended it. */
public record Entry(long term, String command) {}
