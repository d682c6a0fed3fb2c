// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests cover lookup by language code, the fallback to English, and which codes content files may use.
#include "cluster/common/base/localized_text.h"
#include "tests/runner/test_class.h"

#include <QTest>

using namespace raftarium::base;

class TestLocalizedText : public QObject {
    Q_OBJECT

private slots:
    void fallsBackToEnglish() {
        LocalizedText text{"term", "任期"};
        QCOMPARE(text.in(kEnglish), std::string("term"));
        QCOMPARE(text.in(kChinese), std::string("任期"));
        QCOMPARE(text.in("de"), std::string("term"));
        text.set("de", "Amtszeit");
        QCOMPARE(text.in("de"), std::string("Amtszeit"));
        text.set(kEnglish, "Term");
        QCOMPARE(text.in("fr"), std::string("Term"));
    }

    void anEmptyTranslationIsNoTranslation() {
        QVERIFY(LocalizedText("", "").empty());
        QVERIFY(!LocalizedText("", "任期").empty());
        LocalizedText text{"term", "任期"};
        text.set(kChinese, "");
        QCOMPARE(text.in(kChinese), std::string("term"));
        QVERIFY(text == LocalizedText("term", ""));
    }

    void transformsEveryLanguage() {
        LocalizedText text{"term", "任期"};
        text.set("de", "Amtszeit");
        const LocalizedText numbered = text.transformed([](const std::string& one) { return one + " 3"; });
        QCOMPARE(numbered.en, std::string("term 3"));
        QCOMPARE(numbered.in(kChinese), std::string("任期 3"));
        QCOMPARE(numbered.in("de"), std::string("Amtszeit 3"));
    }

    void recognizesLanguageCodes() {
        for (const char* code : {"en", "de", "zh_CN", "pt_BR"}) QVERIFY2(isLanguageCode(code), code);
        for (const char* code : {"", "e", "zh", "DE", "zh_cn", "zh-CN", "say", "right"})
            QVERIFY2(!isLanguageCode(code), code);
    }
};

RAFTARIUM_TEST_CLASS(TestLocalizedText)
#include "test_localized_text.moc"
