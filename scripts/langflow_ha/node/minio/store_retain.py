"""Renew the retention of every current version. Usage: langflow-ha-node store-retain DAYS BUCKET...

An old version expires by the time of its successor, which a client can backdate. No policy can deny that, but a
version does not expire during its retention.
"""

import sys
from collections import Counter

from langflow_ha.node.minio.store_heal import HealError, client

DELETED = ("NoSuchKey", "MethodNotAllowed")
"""The errors for a file that was deleted after the listing."""


def renew(days: str, bucket: str) -> bool:
    """Return whether it succeeded. The client's exit code misses single failures, and is 1 for an empty bucket."""
    if next(client("ls", "--recursive", f"ha/{bucket}"), None) is None:
        return True
    counts: Counter[str] = Counter()
    # Without --bypass, a lowered number of days would be refused.
    options = ("--recursive", "--bypass", "governance", f"{days}d")
    for record in client("retention", "set", *options, f"ha/{bucket}"):
        if (record.get("error") or {}).get("Code") not in DELETED:
            counts[record["status"]] += 1
    print(f"{bucket}: {counts['success']} renewed, {counts['failure']} failed")
    return not counts["failure"]


def main(days: str, *buckets: str) -> int:
    """Return the exit code. A failed bucket does not hold up the others."""
    failed = False
    for bucket in buckets:
        try:
            failed |= not renew(days, bucket)
        except HealError as error:
            print(error, file=sys.stderr)
            failed = True
    return int(failed)


if __name__ == "__main__":
    sys.exit(main(*sys.argv[1:]))
