package io.pacekeeper.postgresql.connection;

import java.time.Instant;
import java.time.ZoneId;
import java.util.Date;
import java.util.TimeZone;

/**
 * The host's time zone under a name that every server knows. The driver sends the name of the JVM's
 * default zone with each login, and a server refuses one that its own list lacks.
 */
public final class DriverTimeZone extends TimeZone {
  private static final long serialVersionUID = 1;

  private final TimeZone real;

  private DriverTimeZone(TimeZone real) {
    this.real = real;
    setID(TimeZone.getTimeZone(real.toZoneId().getRules().getOffset(Instant.now())).getID());
  }

  /** Makes it the default. Only for processes of Pacekeeper's own, never for an application. */
  public static void install() {
    TimeZone.setDefault(new DriverTimeZone(TimeZone.getDefault()));
  }

  /** Keeps {@link ZoneId#systemDefault} as it was. */
  @Override
  public ZoneId toZoneId() {
    return real.toZoneId();
  }

  @Override
  public int getOffset(int era, int year, int month, int day, int dayOfWeek, int millis) {
    return real.getOffset(era, year, month, day, dayOfWeek, millis);
  }

  @Override
  public int getOffset(long date) {
    return real.getOffset(date);
  }

  @Override
  public void setRawOffset(int millis) {
    throw new UnsupportedOperationException("the time zone of the host cannot be changed");
  }

  @Override
  public int getRawOffset() {
    return real.getRawOffset();
  }

  @Override
  public boolean useDaylightTime() {
    return real.useDaylightTime();
  }

  @Override
  public boolean inDaylightTime(Date date) {
    return real.inDaylightTime(date);
  }
}
