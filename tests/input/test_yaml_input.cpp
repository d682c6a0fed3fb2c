// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/common/yaml/yaml_document.h"
#include "cluster/teaching/lesson/lesson_file.h"
#include "tests/runner/test_class.h"

#include <QStringEncoder>
#include <QTest>

using namespace raftarium;

class TestYamlInput : public QObject {
    Q_OBJECT
    static QString lessonError(const QByteArray& bytes) {
        const auto read = lesson::parseLesson(bytes.toStdString(), "f.yaml", "f", lesson::Languages::oneIsEnough);
        return read ? QString() : QString::fromStdString(read.error().text);
    }

private slots:
    void mistakesNameTheirLine_data() {
        QTest::addColumn<QByteArray>("line");
        for (const char* line :
             {"steps: [{ask: Q, choices: [a, b]}]", "steps: [{do: [kill: n1]}]", "steps: [{do: [[a], ~, {}]}]",
              "plan: [Introduction]", "plan: [[a], ~]", "misconceptions: [a]", "review: [a]", "cluster: 3",
              "steps: [{show: ring, remember: a, hold: [a], hints: [[a]]}]", "steps: [{[a]: b, say: {{a: b}: c}}]"})
            QTest::newRow(line) << QByteArray(line);
    }
    void mistakesNameTheirLine() {
        QFETCH(QByteArray, line);
        const QString error = lessonError("title: T\nabout: A\n" + line + "\n");
        QVERIFY2(error.contains("f.yaml:3: "), qPrintable(error));
    }

    void limits_data() {
        QTest::addColumn<QByteArray>("text");
        QTest::addColumn<QString>("expected");
        QByteArray doubling = "a0: &a0 [x, y]\n", chain = doubling;
        for (int i = 1; i < 70; ++i) {
            doubling += QString("a%1: &a%1 [*a%2, *a%2]\n").arg(i).arg(i - 1).toUtf8();
            chain += QString("a%1: &a%1 [*a%2]\n").arg(i).arg(i - 1).toUtf8();
        }
        QTest::newRow("second document") << QByteArray("---\ntitle: T\n---\n---\nabout: A\n")
                                         << "f.yaml:5: this is a second YAML document";
        QTest::newRow("cycle") << QByteArray("a: &x\n  b: *x\n")
                               << "f.yaml:2: this alias refers to a value that contains it";
        QTest::newRow("doubling aliases") << doubling << "more than 100000 keys and values";
        QTest::newRow("deep aliases") << chain << "more than 64 levels";
        QTest::newRow("deep brackets") << QByteArray(5000, '[') << "more than 64 levels";
        QTest::newRow("deep dashes") << QByteArray("- ").repeated(5000) << "more than 64 levels";
        QTest::newRow("many brackets") << QByteArray(1'000'000, '[') << "more than 100000 keys and values";
        QTest::newRow("large") << QByteArray(yaml::kYamlBytesMax + 1, '#') << "larger than 1 MiB";
        QTest::newRow("large aliases") << "a: &a " + QByteArray(400'000, 'x') + "\nb: [*a, *a]" << "aliases expanded";
        QTest::newRow("GBK comment") << QByteArray("a: b\n\n# \xD5\xC5\n") << "f.yaml:3: this text is not valid UTF-8";
        QTest::newRow("Latin-1") << QByteArray("a: b\ntitle: caf\xE9 x\n") << "f.yaml:2: this text is not valid UTF-8";
    }
    void limits() {
        QFETCH(QByteArray, text);
        QFETCH(QString, expected);
        QVERIFY2(lessonError(text).contains(expected), qPrintable(lessonError(text)));
    }

    void ordinaryAliasesWork() {
        QCOMPARE(lessonError("title: &t T\nabout: *t\nsteps: [&s {say: S}, *s]\n"), QString());
    }

    void encodingsAndLineEndings() {
        using Encoder = QStringEncoder;
        for (const auto encoding : {Encoder::Utf8, Encoder::Utf16LE, Encoder::Utf16BE})
            for (const auto mark : {Encoder::Flag::Default, Encoder::Flag::WriteBom})
                for (const char* ending : {"\n", "\r\n", "\r"}) {
                    const QString text = QString("a: 不同 𝄞\nb: c\n").replace("\n", ending);
                    const QByteArray bytes = Encoder(encoding, mark).encode(text);
                    const yaml::YamlDocument document = yaml::parseYaml(bytes.toStdString());
                    if (encoding != Encoder::Utf8 && mark == Encoder::Flag::Default) {
                        QVERIFY(!document.root && document.error.ends_with("save the file as UTF-8"));
                        continue;
                    }
                    QVERIFY(document.root);
                    QCOMPARE(document.text, std::string("a: 不同 𝄞\nb: c\n"));
                }
    }
};

RAFTARIUM_TEST_CLASS(TestYamlInput)
#include "test_yaml_input.moc"
