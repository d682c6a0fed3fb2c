// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/base/api_error.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium::base;

class TestApiError : public QObject {
    Q_OBJECT
private slots:
    // What a server says is known again by a client.
    void eachIsKnownByItsText() {
        for (int i = 1; i < static_cast<int>(ApiError::count_); ++i) {
            const auto error = static_cast<ApiError>(i);
            const std::string text(apiErrorText(error));
            QCOMPARE(apiErrorNamed(text), error);
            QCOMPARE(apiErrorNamed("rpc error: code = Unknown desc = " + text), error);
            QVERIFY(isApiError(makeError(error), error));
        }
    }
    void otherTextsAreNone_data() {
        QTest::addColumn<QByteArray>("text");
        for (const char* text : {"", "rpc error: code = Unknown desc = ", "etcdserver: ", "permission denied",
                                 "a value that says etcdserver: permission denied", "etcdserver: permission denied."})
            QTest::newRow(text) << QByteArray(text);
    }
    void otherTextsAreNone() {
        QFETCH(QByteArray, text);
        QCOMPARE(apiErrorNamed(text.toStdString()), ApiError::none);
    }
};

RAFTARIUM_TEST_CLASS(TestApiError)
#include "test_api_error.moc"
