#!/bin/sh
# Stands in for the tools of Pacemaker that agents call. It leaves its arguments in a folder that only the
# node's user can enter, and waits for the answer: a line with the exit status, and then the output.
tool=${0##*/}

not_connected() {
  echo "$tool: not connected: $1" >&2
  exit 102
}

[ -d "${PK_CALLS:-}" ] && call=$(mktemp "$PK_CALLS/XXXXXXXXXX") || not_connected "only the agents of a node can call this"
printf '%s\0' "$PK_INSTANCE" "${OCF_RESOURCE_INSTANCE:-}" "$tool" "$@" >"$call" && mv "$call" "$call.call" ||
  not_connected "$PK_CALLS cannot be written to"

tries=2000
until [ -e "$call.answer" ]; do
  tries=$((tries - 1))
  [ $tries -gt 0 ] || { rm -f "$call.call"; not_connected "the node does not answer"; }
  sleep 0.01
done
exec <"$call.answer"
rm "$call.answer"
read -r status
# The store is away. The timeout of the action ends this wait.
[ "$status" != 75 ] || { sleep 0.2; exec "$0" "$@"; }
[ "$status" = 0 ] || exec >&2
cat
exit "$status"
