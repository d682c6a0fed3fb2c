// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Which ranges the permissions of a user cover together.
#include "cluster/server/auth/key_spans.h"
#include "tests/runner/test_class.h"

#include <QTest>

using raftarium::auth::KeySpans;
using namespace std::string_literals;

namespace {

const std::string kToTheEnd("\0", 1);

// Permissions as "a", "a-c" and "a-", separated by blanks.
KeySpans spansOf(const QString& text) {
    KeySpans spans;
    for (const QString& each : text.split(' ', Qt::SkipEmptyParts)) {
        const QStringList ends = each.split('-');
        const std::string end = ends.size() < 2 ? std::string() : ends[1].isEmpty() ? kToTheEnd : ends[1].toStdString();
        spans.add(ends[0].toStdString(), end);
    }
    spans.join();
    return spans;
}

}  // namespace

class TestKeySpans : public QObject {
    Q_OBJECT
private slots:
    void cover_data() {
        QTest::addColumn<QString>("permissions");
        QTest::addColumn<QString>("key");
        QTest::addColumn<QString>("end");  // "-": all from the key on
        QTest::addColumn<bool>("covered");
        const auto row = [](const char* permissions, const char* key, const char* end, bool covered) {
            QTest::addRow("%s: %s..%s", permissions, key, end) << permissions << key << end << covered;
        };
        row("", "a", "", false);
        row("a", "a", "", true);
        row("a", "ab", "", false);
        row("a", "b", "", false);
        row("a", "a", "b", false);
        row("a-c", "a", "", true);
        row("a-c", "bzz", "", true);
        row("a-c", "c", "", false);
        row("a-c", "a", "c", true);
        row("a-c", "a", "d", false);
        row("a-c", "a", "-", false);
        row("a-c", "b", "b", false);  // a range without keys
        row("a-c", "b", "a", false);
        // Several that leave no gap count as one; the order does not matter.
        row("c-e a-c", "b", "d", true);
        row("a-c d-e", "b", "d", false);
        row("a-e b-c", "d", "e", true);
        row("a-b a-d", "a", "d", true);
        row("a- b-c", "x", "-", true);
        row("b- a-b", "a", "-", true);
        row("b-", "a", "-", false);
        row("b-", "z", "zz", true);
        // etcd 3.4 took permissions that end before they begin.
        row("c-a", "b", "", false);
        row("c-a b", "b", "", true);
        // It also took an empty key, which permits nothing there.
        row("-c", "b", "", false);
    }
    void cover() {
        QFETCH(QString, permissions);
        QFETCH(QString, key);
        QFETCH(QString, end);
        QFETCH(bool, covered);
        const std::string first = key.toStdString();
        const std::string last = end == QLatin1String("-") ? kToTheEnd : end.toStdString();
        QCOMPARE(spansOf(permissions).cover({first, last}), covered);
    }
    // The key behind "a" is "a\0": a permission for both is one for the range.
    void neighboursJoin() {
        KeySpans spans;
        spans.add("a", {});
        spans.add("a\0"s, "b");
        spans.join();
        QVERIFY(spans.cover({"a", "b"}));
    }
};

RAFTARIUM_TEST_CLASS(TestKeySpans)
#include "test_key_spans.moc"
