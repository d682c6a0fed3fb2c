// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// RecordEffect says what the selected entry did: its fate, and the keys that it created, changed or deleted. The keys
// come from the store's history, which is read once in the background, and again only for a newer entry.
#pragma once

#include "cluster/inspect/history/entry_effect.h"
#include "gui/session/models/latest_task.h"
#include "gui/session/models/progress_task.h"
#include "gui/workspaces/wal/wal_model.h"
#include "gui/workspaces/wal/workspace/wal_span.h"

namespace raftarium::gui {

struct KeyEffectRow {
    Q_GADGET
    QML_VALUE_TYPE(keyEffectRow)
    Q_PROPERTY(QString keyText MEMBER keyText CONSTANT)
    Q_PROPERTY(QString change MEMBER change CONSTANT)  // "changed from 1 to 2"
    Q_PROPERTY(QList<raftarium::gui::WalSpan> spans MEMBER spans CONSTANT)

public:
    QString keyText, change;
    QList<WalSpan> spans;
    friend bool operator==(const KeyEffectRow&, const KeyEffectRow&) = default;
};

class RecordEffect : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::WalModel* log READ log WRITE setLog NOTIFY changed)
    Q_PROPERTY(QString fate MEMBER m_fate NOTIFY changed)                      // empty unless an entry is selected
    Q_PROPERTY(QString fateAtPlayhead MEMBER m_fateAtPlayhead NOTIFY changed)  // empty unless it was different
    Q_PROPERTY(bool linksToKeys READ linksToKeys NOTIFY changed)
    Q_PROPERTY(bool committed MEMBER m_isCommitted NOTIFY changed)
    Q_PROPERTY(bool lost MEMBER m_isLost NOTIFY changed)
    Q_PROPERTY(QString text MEMBER m_text NOTIFY changed)
    Q_PROPERTY(raftarium::gui::Rows* keys READ keys CONSTANT)
    Q_PROPERTY(int unlistedKeys MEMBER m_unlistedKeys NOTIFY changed)
    Q_PROPERTY(bool canListMore READ canListMore NOTIFY changed)
    Q_PROPERTY(QString caveat MEMBER m_caveat NOTIFY changed)         // why keys are or may be missing
    Q_PROPERTY(QString client MEMBER m_client NOTIFY changed)         // whether a client on the stage got a response
    Q_PROPERTY(double replacedBy MEMBER m_replacedBy NOTIFY changed)  // a record, or -1
    Q_PROPERTY(bool hasMoment READ hasMoment NOTIFY changed)          // the recording shows it being overwritten
    Q_PROPERTY(bool busy READ busy NOTIFY changed)

public:
    explicit RecordEffect(QObject* parent = nullptr);

    WalModel* log() const { return m_log; }
    void setLog(WalModel* log);
    Rows* keys() { return &m_keys; }
    bool canListMore() const { return m_unlistedKeys > 0 && m_keyLimit < kMaxKeys; }
    bool linksToKeys() const { return m_log && (m_log->live() || usesOpenStore()); }
    bool hasMoment() const { return m_momentNs != 0; }
    bool busy() const { return m_isBusy || m_read.running(); }

    Q_INVOKABLE void retranslate();
    Q_INVOKABLE void listMore();
    Q_INVOKABLE void openKey(int row);
    Q_INVOKABLE void showMoment();

signals:
    void changed();

private:
    static constexpr std::size_t kFirstKeys = 20, kMaxKeys = 2000;

    struct History {
        inspect::SharedHistory versions;
        std::uint64_t commit = 0, lastIndex = 0, lastTerm = 0;  // of the log that it was read from
    };

    void forgetHistory();
    bool usesOpenStore() const;
    bool historyCovers(const inspect::WalMark& mark) const;
    void readHistory();
    void refresh();
    void describeFate(const inspect::WalMark& mark, const KnownFate& fate);
    void describeAbsence();
    void describeReplaced(const inspect::WalMark& mark, inspect::RecordFate fate);
    void describeRequest(const inspect::WalMark& mark);
    void findKeys(const inspect::WalMark& mark, const inspect::EntryOutcome& outcome,
                  const inspect::RequestKeys& request);
    void listKeys();
    QString clientText(const inspect::WalMark& mark) const;

    QPointer<WalModel> m_log;
    ProgressTask m_read;
    History m_history;
    std::optional<inspect::WalMark> m_readFor;  // the history is read at most once for an entry
    LatestTask m_search;
    std::optional<inspect::WalMark> m_searchedFor;
    std::optional<inspect::EntryEffect> m_effect;  // of that entry, once it is found
    RowModel<KeyEffectRow> m_keys{this};
    std::size_t m_keyLimit = kFirstKeys;
    QString m_fate, m_fateAtPlayhead, m_text, m_caveat, m_client;
    double m_replacedBy = -1;
    observe::TimeNs m_momentNs = 0;
    int m_unlistedKeys = 0;
    bool m_isCommitted = false, m_isLost = false, m_isBusy = false, m_areKeysStale = false;
};

}  // namespace raftarium::gui
