// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The bytes that a person types or pastes are the bytes that are written.
#include "gui/session/models/text/typed_bytes.h"
#include "gui/workspaces/keys/edit/value_text.h"
#include "tests/runner/test_class.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QQmlComponent>
#include <QQmlEngine>
#include <QQuickTextDocument>
#include <QTest>
#include <QTextCursor>

#include <memory>

using namespace raftarium::gui;

namespace {

// What text fields are known to change, and what the reader of escapes once changed.
const QList<QByteArray>& values() {
    static const QList<QByteArray> all{"C:\\new\\table",
                                       R"({"pattern": "\\d+\\.\\d", "n": 12345678901234567890, "price": 1.10})",
                                       "^\\d+$",
                                       "tab\there",
                                       "two\nlines\n",
                                       "windows\r\nlines\r\n",
                                       "old\rmac",
                                       "mixed\r\nlines\n",
                                       "\xEF\xBB\xBFwith a mark",
                                       "no\u00A0break",
                                       "line\xE2\x80\xA8separator\xE2\x80\xA9paragraph",
                                       " blanks ",
                                       "键 é e\xCC\x81",
                                       "",
                                       QByteArray("nul\0nul", 7),
                                       "\xFF\xFE",
                                       "\x1b[31m"};
    return all;
}

}  // namespace

class TestValueText : public QObject {
    Q_OBJECT

private slots:
    void init() {
        QQmlComponent component(&m_engine);
        component.setData("import QtQuick\nTextEdit { width: 400 }", {});
        m_edit.reset(component.create());
        QVERIFY2(m_edit, qPrintable(component.errorString()));
        m_text = std::make_unique<ValueText>();
        m_text->setDocument(m_edit->property("textDocument").value<QQuickTextDocument*>());
        QVERIFY(m_text->document());
    }
    void cleanup() {
        m_text.reset();
        m_edit.reset();
    }

    void shownAndReadBack() {
        for (const QByteArray& value : values()) {
            m_text->show(value);
            QCOMPARE(m_text->read(), value);
            QCOMPARE(m_text->bytes(), static_cast<double>(value.size()));
            for (const auto form : {TypedBytes::Hex, TypedBytes::Base64, TypedBytes::Text}) {
                m_text->setForm(form);
                QCOMPARE(m_text->read(), value);
            }
        }
    }

    void pasted() {
        for (const QByteArray& value : values()) {
            const QString text = TypedBytes::write(value, TypedBytes::Text);
            if (text.isEmpty() || text.toUtf8() != value) continue;  // no clipboard has it as text
            QGuiApplication::clipboard()->setText(text);
            m_text->show("before");
            m_text->paste(0, 6, false);
            QCOMPARE(m_text->read(), value);
            m_text->show("ab");
            m_text->paste(1, 1, false);
            QCOMPARE(m_text->read(), "a" + value + "b");
            m_text->show(value);
            m_text->paste(0, m_edit->property("length").toInt(), false);
            QCOMPARE(m_text->read(), value);
        }
    }

    // A value of one line, in a field of one line.
    void formOfAField() {
        for (const QByteArray& value : values())
            QCOMPARE(TypedBytes().bytes(TypedBytes::write(value, TypedBytes::formOf(value)), TypedBytes::formOf(value)),
                     value);
    }

    void hexAndBase64_data() {
        QTest::addColumn<QString>("typed");
        QTest::addColumn<int>("form");
        QTest::addColumn<QByteArray>("bytes");
        for (const char* typed :
             {"0aff41", "0a ff 41", "0A:FF:41", "0x0a, 0xff, 0x41", "\\x0a\\xff\\x41", " 0a\nff\n41\n"})
            QTest::newRow(typed) << QString::fromLatin1(typed) << int(TypedBytes::Hex)
                                 << QByteArray(
                                        "\x0a\xff"
                                        "A");
        for (const char* typed : {"+/8=", "+/8", "-_8=", " +/\n8= "})
            QTest::newRow(typed) << QString::fromLatin1(typed) << int(TypedBytes::Base64) << QByteArray("\xfb\xff");
    }
    void hexAndBase64() {
        QFETCH(QString, typed);
        QFETCH(int, form);
        QFETCH(QByteArray, bytes);
        const auto read = TypedBytes::read(typed, form);
        QVERIFY2(read.ok(), read ? "" : read.error().text.c_str());
        QCOMPARE(QByteArray::fromStdString(*read), bytes);
    }
    void whatIsNeither() {
        for (const char* typed : {"0", "0g", "héx", "0a f"})
            QVERIFY2(!TypedBytes::read(QString::fromUtf8(typed), TypedBytes::Hex), typed);
        for (const char* typed : {"a", "ab*d", "é"})
            QVERIFY2(!TypedBytes::read(QString::fromUtf8(typed), TypedBytes::Base64), typed);
        m_text->show("0g");
        m_text->setForm(TypedBytes::Hex);
        QCOMPARE(m_text->read(), QByteArray("0g"));  // what was shown keeps its bytes
    }

    void formattedJsonKeepsItsDigits() {
        m_text->show(R"({"big":12345678901234567890123,"price":1.10,"a":1,"a":2,"t":"\\d"})");
        QCOMPARE(m_text->jsonFaultLine(), 0);
        m_text->formatJson();
        QCOMPARE(m_text->read(), QByteArray("{\n  \"big\": 12345678901234567890123,\n  \"price\": 1.10,\n  \"a\": 1,\n"
                                            "  \"a\": 2,\n  \"t\": \"\\\\d\"\n}"));
        QCOMPARE(m_text->lines(), 7);
        m_text->show("{\n  \"a\": 1,\n}");
        QCOMPARE(m_text->jsonFaultLine(), 3);
        m_text->formatJson();
        QCOMPARE(m_text->read(), QByteArray("{\n  \"a\": 1,\n}"));
    }

    void foundOneAfterAnother() {
        m_text->show("One two\none\nthree ONE");
        m_text->setSought(QStringLiteral("one"));
        QCOMPARE(m_text->found(), 3);
        QCOMPARE(m_text->nextFound(-1, false), 0);
        QCOMPARE(m_text->nextFound(0, false), 8);
        QCOMPARE(m_text->nextFound(18, false), 0);
        QCOMPARE(m_text->nextFound(0, true), 18);
        QCOMPARE(m_text->numberOfFound(8), 2);
        m_text->setSought(QStringLiteral("four"));
        QCOMPARE(m_text->nextFound(0, false), -1);
    }

    // A request may have 1.5 MiB: that much is shown, counted and read back.
    void asLargeAsARequest() {
        QByteArray value;
        while (value.size() < 3 << 19) value += "line " + QByteArray::number(value.size()) + " with \\ and \"\n";
        value.truncate(3 << 19);
        m_text->show(value);
        QVERIFY(m_text->read() == value);
        m_text->showPageUpTo(m_text->length());
        const int last = m_text->lines() - 1;
        QCOMPARE(m_text->firstLine() + last, static_cast<int>(value.count('\n')));
        QCOMPARE(m_text->lineAt(m_text->topOfLine(last) + 2), last);
    }

    void aLongLineIsEditedOnePageAtATime() {
        const QByteArray half = QByteArray("a😀").repeated(115'000);
        m_text->show(half + "needle" + half);
        QByteArray seen;
        for (int start = 0; start < m_text->length(); start = m_text->pageEnd()) {
            m_text->showPageFrom(start);
            QVERIFY(m_edit->property("length").toInt() <= ValueText::kPageLength + 1);
            seen += m_edit->property("text").toString().toUtf8();
        }
        QVERIFY(seen == half + "needle" + half);
        m_text->setSought(QStringLiteral("needle"));
        const int at = m_text->nextFound(-1, false);
        QGuiApplication::clipboard()->setText(QString::fromUtf8(half));
        m_text->paste(at, at + 6, false);
        QVERIFY(m_edit->property("length").toInt() <= ValueText::kPageLength + 1);
        QVERIFY(m_text->read() == half.repeated(3));
        m_text->setForm(TypedBytes::Hex);
        QVERIFY(m_text->read() == half.repeated(3));
        m_text->clear();
        QCOMPARE(m_text->length(), 0);
    }

    void hexModeLastsUntilTheEditEnds() {
        const auto replaceAll = [this](const QString& typed) {
            QTextCursor all(m_text->document()->textDocument());
            all.select(QTextCursor::Document);
            all.insertText(typed);
        };
        QGuiApplication::clipboard()->setText(QStringLiteral("mixed\r\nlines\n"));
        m_text->paste(0, 0, false);
        QCOMPARE(m_text->form(), int(TypedBytes::Hex));
        QTextCursor(m_text->document()->textDocument()).insertText(QStringLiteral("41"));
        QCOMPARE(m_text->read(), QByteArray("Amixed\r\nlines\n"));
        replaceAll(QStringLiteral("2379"));
        QCOMPARE(m_text->read(), QByteArray("#y"));
        m_text->show("\xFF\xFE");
        QGuiApplication::clipboard()->setText(QStringLiteral("41"));
        m_text->paste(0, m_edit->property("length").toInt(), false);
        QCOMPARE(m_text->read(), QByteArray("A"));
        m_text->show("\xFF\xFE");
        m_text->removeAll();  // what typing does after Select All in a paged value
        QCOMPARE(m_text->form(), int(TypedBytes::Hex));
        m_text->clear();  // the next edit
        replaceAll(QStringLiteral("2379"));
        QCOMPARE(m_text->read(), QByteArray("2379"));
    }

private:
    QQmlEngine m_engine;
    std::unique_ptr<QObject> m_edit;
    std::unique_ptr<ValueText> m_text;
};

RAFTARIUM_TEST_CLASS(TestValueText)
#include "test_value_text.moc"
