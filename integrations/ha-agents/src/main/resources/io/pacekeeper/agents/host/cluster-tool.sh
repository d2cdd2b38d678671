#!/bin/sh
# Stands in for the tools of Pacemaker that agents call. It leaves its arguments in a folder that only the
# node's user can enter, and waits for the answer: a line with the exit status, and then the output.
# A promotion makes dozens of calls, so it starts no program but sleep: empty files tell the node what to do.
tool=${0##*/}

# Agents take a failed read for a missing value. So the call is repeated until the timeout ends its action.
unanswered() {
  echo "$tool: not connected: $1" >&2
  shift
  [ "${PK_WAITS:-}" = true ] && [ -n "${PK_CALLS:-}" ] && kill -0 "$PK_ACTION" 2>/dev/null || exit 102
  sleep 1
  exec "$0" "$@"
}

[ -n "${PK_CALLS:-}" ] || unanswered "only the agents of a node can call this"
read -r call </proc/sys/kernel/random/uuid
call=$PK_CALLS/$$-$call
{ printf '%s\0' "$PK_INSTANCE" "${OCF_RESOURCE_INSTANCE:-}" "$tool" "$@" >"$call" && true >"$call.call"; } 2>/dev/null ||
  unanswered "$PK_CALLS cannot be written to" "$@"

tries=2000
until [ -e "$call.answer" ]; do
  tries=$((tries - 1))
  [ $tries -gt 0 ] || { rm -f "$call.call"; unanswered "the node does not answer" "$@"; }
  # Most answers come at once.
  if [ $tries -gt 1995 ]; then sleep 0.002; else sleep 0.01; fi
done
exec <"$call.answer"
true 2>/dev/null >"$call.done"
read -r status
case $status in
  0) ;;
  69) unanswered "$(cat)" "$@" ;;
  # The store is away. The timeout of the action ends this wait.
  75) sleep 0.2; exec "$0" "$@" ;;
  *) exec >&2 ;;
esac
while IFS= read -r line; do printf '%s\n' "$line"; done
exit "$status"
