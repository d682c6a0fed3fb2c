// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/telemetry/operation_text.h"
#include "cluster/common/telemetry/storage_codec.h"
#include "cluster/server/wire/request_operation.h"
#include "tests/runner/test_class.h"

#include <QTest>

namespace raftarium::wire {

class TestSecretPreviews : public QObject {
    Q_OBJECT

    static std::string field(int number, const std::string& bytes) {
        return std::string{static_cast<char>(number * 8 + 2), static_cast<char>(bytes.size())} + bytes;
    }

private slots:
    void onlySecretsLoseTheirValues() {
        for (const std::string key : {"/registry/secrets/a/b", "/kubernetes.io/secrets/a/b", "/registry/pods/a/b"}) {
            const bool shown = key.starts_with("/registry/pods");
            const std::string put = field(1, key) + field(2, "sesame");
            QCOMPARE(summaryOf(operationOfRequest(field(4, put))).ends_with("sesame"), shown);
            const telemetry::Operation txn = operationOfRequest(field(6, field(2, field(2, put))));
            QCOMPARE(txn.transaction->success.at(0).value.empty(), !shown);
            telemetry::KeyChanged change;
            change.key = base::Bytes(key);
            change.value = base::Bytes(std::string("sesame"));
            telemetry::v1::KeyChanged encoded;
            telemetry::encode(change, encoded);
            QCOMPARE(encoded.value().empty(), !shown);
        }
    }
};

RAFTARIUM_TEST_CLASS(TestSecretPreviews)

}  // namespace raftarium::wire

#include "test_secret_previews.moc"
