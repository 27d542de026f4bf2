"""Enable object lock, without a retention period, on an existing bucket. Usage: langflow-ha-node store-lock BUCKET CLIENT...

Only then does MinIO refuse a forced deletion, which erases all versions and which no policy can deny.
Its S3 API enables the lock only on new buckets. An import of metadata leaves the bucket's other settings as they are.
"""

import subprocess
import sys
import tempfile
import zipfile

LOCK = "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled></ObjectLockConfiguration>"


def enable(bucket: str, *client: str) -> None:
    """Import the setting and read it back, because the import reports some errors only in its output."""
    with tempfile.NamedTemporaryFile(suffix=".zip") as file:
        with zipfile.ZipFile(file.name, "w") as archive:
            archive.writestr(f"{bucket}/object-lock.xml", LOCK)
        subprocess.run(
            [*client, "admin", "cluster", "bucket", "import", "ha", file.name], check=True
        )
    subprocess.run([*client, "retention", "info", "--default", f"ha/{bucket}"], check=True)


if __name__ == "__main__":
    enable(*sys.argv[1:])
