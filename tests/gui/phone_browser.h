// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// PhoneBrowser is a student's Chromium (see tests/web/page/phone.py). The app keeps running while a call waits.
#pragma once

#include "tests/gui/scene.h"
#include "tests/runner/paths.h"

#include <QJsonDocument>
#include <QProcess>
#include <QTest>

namespace raftarium::gui {

class PhoneBrowser {
public:
    explicit PhoneBrowser(const QString& language) {
        m_process.start(test::buildPath("tests/python3"),
                        {"-B", test::sourcePath("tests/web/page/phone.py"), language});
    }
    ~PhoneBrowser() {
        m_process.closeWriteChannel();
        m_process.waitForFinished();
    }

    QJsonValue run(const QString& line) {
        m_process.write(line.toUtf8() + '\n');
        if (!QTest::qWaitFor([this] { return m_process.canReadLine(); }, 4 * kWithinMs)) return {};
        const QJsonDocument response = QJsonDocument::fromJson(m_process.readLine());
        return response["error"].isString() ? response["error"] : response["value"];
    }
    bool reaches(const QString& condition) {
        return QTest::qWaitFor([&] { return run(condition).toBool(); }, kWithinMs);
    }
    bool shows(const char* id, const QString& text) {
        return QTest::qWaitFor(
            [&] {
                return run(QStringLiteral("document.getElementById('%1').textContent").arg(id))
                    .toString()
                    .contains(text);
            },
            kWithinMs);
    }
    void tap(int choice) { run(QStringLiteral("tap #choices > :nth-child(%1)").arg(choice + 1)); }
    bool confirms(int choice) {
        return reaches(
            QStringLiteral("document.getElementById('choices').children[%1].ariaPressed === 'true'").arg(choice));
    }
    bool vote(int choice) {
        tap(choice);
        return confirms(choice);
    }
    bool drawsStage() {
        return reaches(
            "document.getElementById('notice').textContent === '' && classPage.stage.recording.drawnTexts().length > "
            "0");
    }

private:
    QProcess m_process;
};

}  // namespace raftarium::gui
