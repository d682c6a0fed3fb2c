// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The glossary in the app's language: what a search finds, and the terms that a text on the screen uses. GUI thread.
#pragma once

#include "cluster/teaching/lesson/glossary.h"

#include <QObject>
#include <QString>
#include <QStringList>
#include <QVariant>
#include <QtQml/qqmlregistration.h>

#include <optional>

namespace raftarium::gui {

class Glossary : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QString language READ language WRITE setLanguage NOTIFY changed)
    Q_PROPERTY(QString search READ search WRITE setSearch NOTIFY changed)
    // {id, name, otherName, also, says, why, see: [{id, name}], lesson}: otherName is the one in the other language,
    // empty if it is the same; also: other forms of both. Without a search all, in the order of the alphabet (in
    // Chinese, of the course); else the best first.
    Q_PROPERTY(QVariantList terms READ terms NOTIFY changed)

public:
    using QObject::QObject;

    QString language() const { return QString::fromStdString(m_language); }
    void setLanguage(const QString& code);
    QString search() const { return m_search; }
    void setSearch(const QString& search);
    QVariantList terms() const;

    // An empty map if there is no such term.
    Q_INVOKABLE QVariantMap term(const QString& id) const;
    // The terms that the text as a whole is called: few, as a rule one or none.
    Q_INVOKABLE QStringList idsCalled(const QString& text) const;
    // The same; if there are none, the terms that occur in the text, in their order.
    Q_INVOKABLE QStringList idsOf(const QString& text) const;
    // Escapes the text for Text.StyledText. With `links`, each term that has reasons for its design links to its name.
    Q_INVOKABLE QString styled(const QString& text, bool links) const;

signals:
    void changed();

private:
    QString said(const base::LocalizedText& words) const;
    QVariantMap described(const lesson::Term& term) const;

    std::string m_language{base::kEnglish};
    QString m_search;
    mutable std::optional<QVariantList> m_terms;  // QML reads a list property again for every element
};

}  // namespace raftarium::gui
