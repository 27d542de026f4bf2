"""S: the object store."""

from __future__ import annotations

from langflow_ha.drills.clients.heavy import LARGE_PREFIX
from langflow_ha.drills.faults.common import lost
from langflow_ha.drills.faults.script import Fault

# The unit's ReadWritePaths are exactly the drives. Small objects are stored inside xl.meta, but the file of the `large` class has a part
# file on each drive. The flipped byte lies after the first 32-byte checksum, so it is data or parity.
_BIT_ROT = f"""\
drives=$(systemctl show --property=ReadWritePaths --value minio.service)
read -r _ part within < <(find $drives -path '*/{LARGE_PREFIX}*/part.1' -printf '%T@ %p %P\\n' | sort -n | tail -n 1) || true
test -n "$part" || {{ echo "no part of the clients' large file on this node" >&2; exit 1; }}
cp "$part" $DIRECTORY/bit_rot.part
echo "$part $within" > $DIRECTORY/bit_rot.path
byte=$(od -An -tu1 -j4096 -N1 "$part")
printf "\\\\x$(printf %02x $((byte ^ 255)))" | dd of="$part" bs=1 seek=4096 conv=notrunc status=none"""
# Runs the weekly scrub on this one object, because reads alone do not repair it. A deleted file needs no repair.
_HEALED = """\
if test -e $DIRECTORY/bit_rot.path; then
  read -r part within < $DIRECTORY/bit_rot.path
  right() { test ! -e "$part" || cmp -s "$part" $DIRECTORY/bit_rot.part; }
  object=${within#*/}
  langflow-ha-store-scrub "${object%/*/*}" || true
  if ! right; then
    cp $DIRECTORY/bit_rot.part "$part"
    trouble="the scrub did not heal the damaged part, so the original was restored"
  fi
  rm -f $DIRECTORY/bit_rot.part $DIRECTORY/bit_rot.path
fi"""
# Simulates a replaced disk by emptying its directory. MinIO may write meanwhile, so a failed deletion is retried.
_EMPTIED = """\
drives=$(systemctl show --property=ReadWritePaths --value minio.service)
drive=${drives##* }
test -e "$drive/.minio.sys/format.json" || { echo "$drive is not a MinIO drive" >&2; exit 1; }
echo "$drive" > $DIRECTORY/drive_emptied.path
find "$drive" -mindepth 1 -delete 2>/dev/null || find "$drive" -mindepth 1 -delete 2>/dev/null || true"""
# MinIO formats the empty drive and heals it from the others. Objects from the last minute may still be in flight and are ignored.
_FILLED = """\
if drive=$(cat $DIRECTORY/drive_emptied.path 2>/dev/null); then
  drives=$(systemctl show --property=ReadWritePaths --value minio.service)
  other=${drives%% *}
  absent() { find "$other" -name xl.meta -not -path '*/.minio.sys/*' -mmin +1 -printf '%P\\n' |
    while read -r object; do test -e "$drive/$object" || test ! -e "$other/$object" || echo "$object"; done | wc -l; }
  for attempt in $(seq 120); do
    test -e "$drive/.minio.sys/format.json" && left=$(absent) && test "$left" = 0 && break
    sleep 2
  done
  if test "${left:-}" != 0; then
    trouble="the empty drive was not healed within four minutes; objects without a part on it: ${left:-all}"
  fi
  rm -f $DIRECTORY/drive_emptied.path
fi"""

FAULTS: tuple[Fault, ...] = (
    lost("minio"),
    Fault("drive_emptied", _EMPTIED, _FILLED, undo_s=270),
    Fault("bit_rot", _BIT_ROT, _HEALED, undo_s=90),
)
