// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A value that a person writes in a field of several lines. Its bytes are those that were typed or pasted, which a text
// field alone does not promise: it forgets how lines end. What no text field can hold stands there as hex. Numbers the
// lines, finds, and checks and formats JSON.
//
// Qt needs over a kilobyte of memory for each character of a long line, so the field holds only one page of a long
// value (value_pages.cpp). Positions and lines count from the start of the page, unless a comment says otherwise.
#pragma once

#include "gui/session/models/text/typed_bytes.h"

#include <QByteArray>
#include <QObject>
#include <QPointer>
#include <QQmlEngine>
#include <QQuickTextDocument>
#include <QTimer>

namespace raftarium::gui {

class ValueText : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(QQuickTextDocument* document READ document WRITE setDocument NOTIFY documentChanged)
    Q_PROPERTY(int form READ form WRITE setForm NOTIFY changed)
    // Hex mode is on because the value cannot be edited as text. Replacing the value clears this but keeps the mode.
    Q_PROPERTY(bool automaticHex READ automaticHex NOTIFY changed)
    Q_PROPERTY(bool paged READ paged NOTIFY changed)
    // These four refer to the whole text.
    Q_PROPERTY(int length READ length NOTIFY changed)
    Q_PROPERTY(int pageStart READ pageStart NOTIFY changed)
    Q_PROPERTY(int pageEnd READ pageEnd NOTIFY changed)
    Q_PROPERTY(int firstLine READ firstLine NOTIFY changed)
    Q_PROPERTY(QString problem READ problem NOTIFY checked)  // why these are no bytes; empty: they are
    Q_PROPERTY(double bytes READ bytes NOTIFY checked)
    Q_PROPERTY(int lines READ lines NOTIFY changed)
    Q_PROPERTY(bool windowsLines READ windowsLines NOTIFY changed)  // each ends with CR and LF
    // Of a text that begins as JSON does: 0 if it is, else the line with the first fault, from 1; -1: it is no such
    // text.
    Q_PROPERTY(int jsonFaultLine READ jsonFaultLine NOTIFY checked)
    Q_PROPERTY(int jsonFaultColumn READ jsonFaultColumn NOTIFY checked)
    // What is looked for: the places where it stands, whatever its case.
    Q_PROPERTY(QString sought READ sought WRITE setSought NOTIFY checked)
    Q_PROPERTY(int found READ found NOTIFY checked)

public:
    static constexpr int kPageLength = 16'000;  // characters

    explicit ValueText(QObject* parent = nullptr);

    QQuickTextDocument* document() const { return m_document; }
    void setDocument(QQuickTextDocument* document);
    int form() const { return m_form; }
    void setForm(int form);
    bool automaticHex() const { return m_automaticHex; }
    bool paged() const { return !m_before.isEmpty() || !m_after.isEmpty(); }
    int length() const { return pageEnd() + static_cast<int>(m_after.size()); }
    int pageStart() const { return static_cast<int>(m_before.size()); }
    int pageEnd() const;
    int firstLine() const { return m_firstLine; }
    QString problem() const { return m_problem; }
    double bytes() const { return m_bytes; }
    int lines() const;
    bool windowsLines() const { return m_windowsLines; }
    int jsonFaultLine() const { return m_faultLine; }
    int jsonFaultColumn() const { return m_faultColumn; }
    QString sought() const { return m_sought; }
    void setSought(const QString& text);
    int found() const { return static_cast<int>(m_places.size()); }

    Q_INVOKABLE void show(const QByteArray& bytes);  // nothing can be undone then
    Q_INVOKABLE void clear();                        // also returns the memory of a long value to the system
    Q_INVOKABLE void removeAll();                    // like clear(), but keeps the mode
    Q_INVOKABLE void copyAll() const;
    // These take a position in the whole text. Turning the page clears the undo history.
    Q_INVOKABLE void showPageFrom(int start);
    Q_INVOKABLE void showPageUpTo(int end);
    Q_INVOKABLE QByteArray read() const;  // empty if it cannot be read: see problem
    Q_INVOKABLE bool equals(const QByteArray& bytes) const { return read() == bytes; }
    // Takes what the clipboard has (with `selected` what is selected in another window) in the place of the characters
    // from `from` to `to`.
    Q_INVOKABLE void paste(int from, int to, bool selected);
    Q_INVOKABLE void formatJson();
    // The n-th place of what is looked for, behind `position` or before it; from the end it goes on at the beginning.
    // -1: it stands nowhere. Turns to the page of the match.
    Q_INVOKABLE int nextFound(int position, bool backward);
    Q_INVOKABLE int numberOfFound(int position) const;  // from 1; 0: none begins there
    // Lines are counted from 0, their places from the top of the text.
    Q_INVOKABLE int lineAt(double y) const;
    Q_INVOKABLE double topOfLine(int line) const;

signals:
    void documentChanged();
    void changed();
    void checked();
    void cursorRequested(int position);

private:
    QTextDocument* text() const { return m_document ? m_document->textDocument() : nullptr; }
    QString whole() const;  // of all pages; lines end with LF
    void load(const QString& all, qsizetype from, qsizetype to);
    void loadAround(const QString& all, qsizetype position);
    void onEdited(int position, int removed, int added);
    QString raw() const;  // with the line ends that it has
    void write(const QString& typed, bool undoable);
    void insert(const QString& typed, int from, int to);
    void check();
    void look();

    QPointer<QQuickTextDocument> m_document;
    QTimer m_soon;
    int m_form = TypedBytes::Text;
    QString m_problem, m_sought;
    QString m_before, m_after;  // the text around the page
    int m_firstLine = 0;
    int m_pageLength = 0;  // before the edit that onEdited() is told about
    bool m_loading = false;
    bool m_automaticHex = false;
    QList<int> m_places;  // in the whole text
    double m_bytes = 0;
    int m_faultLine = -1, m_faultColumn = 0;
    bool m_windowsLines = false;
    bool m_written = false;  // by a person, since it was shown
};

}  // namespace raftarium::gui
