# SPDX-License-Identifier: Apache-2.0
# shellcheck shell=sh
s3() {
    curl -sSf --retry 5 --aws-sigv4 aws:amz:us-east-1:s3 -u minioadmin:minioadmin \
        -H 'x-amz-content-sha256: UNSIGNED-PAYLOAD' "$@"
}

s3 -X PUT s3:9000/claims # fails harmlessly if the bucket exists
for job in 1 2 3; do
    echo "claiming $job"
    if s3 -X PUT -H 'If-None-Match: *' -d "$MUSTER_NODE" "s3:9000/claims/$job"; then
        echo "job $job done"
    fi
done
