// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// What is selected, under all its names: the message that carried it, the log entry, its record in a write-ahead log,
// the revision it made, the watch events that told of it. Pictures and panels mark what this names, not only the
// selection itself. It is looked up when somebody asks; where the record stands exactly is read from the files on a
// pool thread. Lives on the GUI thread.
#pragma once

#include "cluster/observe/causes/put_trail.h"
#include "cluster/observe/causes/write_times.h"
#include "cluster/observe/flight.h"
#include "gui/session/models/entry_outcomes.h"
#include "gui/session/models/roster.h"
#include "gui/session/models/selection.h"
#include "gui/session/models/text/fate_text.h"
#include "gui/session/models/time/player.h"

#include <QObject>
#include <QVariantList>
#include <QtQml/qqmlregistration.h>

#include <atomic>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace raftarium::gui {

class Session;

class OfflineSource;

class CrossLinks : public QObject {
    Q_OBJECT
    QML_ELEMENT
    QML_UNCREATABLE("belongs to the session")
    // Five, always in this order: message, entry, record, revision, watch event. Of each: text; hint (where it is, or
    // why there is none); known; chosen (it is what was selected); and, for the workspaces, name, value and compacted.
    Q_PROPERTY(QVariantList chips READ chips NOTIFY changed)
    Q_PROPERTY(bool isWrite READ isWrite NOTIFY changed)
    // For rows of tables to compare with; 0: none.
    Q_PROPERTY(double index READ index NOTIFY changed)
    Q_PROPERTY(double term READ term NOTIFY changed)
    Q_PROPERTY(double revision READ revision NOTIFY changed)
    // The write's six instants are shown, whatever is selected next.
    Q_PROPERTY(bool traced MEMBER m_traced NOTIFY tracedChanged)
    // This replays the WAL of the member whose files are shown. It is null if no files are available.
    Q_PROPERTY(raftarium::gui::EntryOutcomes* outcomes READ outcomes NOTIFY outcomesChanged)

public:
    enum Chip { Message, Entry, Record, Revision, WatchEvent };
    Q_ENUM(Chip)

    // The parent must be the session, or links to entries from before the app started stay unknown.
    CrossLinks(const Player& player, Roster& roster, Selection& selection);
    ~CrossLinks() override;

    void setHistory(const observe::History* history);  // must outlive this or the next call
    void add(const observe::Event& event);             // each event once, in the order of time
    void frame();                                      // what was under way may have gone on
    void filesChanged();                               // other files were opened offline
    void retranslate() { emit changed(); }
    void setView(const observe::ClusterState* view) { m_view = view; }  // the state at the playhead, or null

    const std::optional<observe::PutTrail>& write();  // nullopt: the selection belongs to none that is known
    bool isWrite() { return write().has_value(); }
    std::optional<observe::EntryRef> entry();
    std::optional<observe::WalRecordRef> record();  // of the selected member, if its log has it, else of the leader
    std::optional<observe::RevisionRef> change();
    std::optional<KnownFate> fate();           // of the entry, in the log of the node whose files are shown
    std::optional<observe::Flight> message();  // as selected, or that which carried the entry
    // The selection first, then its entry, revisions, WAL records and watch events. It is cached until changed().
    const std::vector<observe::Subject>& subjects();
    double index() { return static_cast<double>(entry().value_or(observe::EntryRef{}).index); }
    double term() { return static_cast<double>(entry().value_or(observe::EntryRef{}).term); }
    double revision() { return static_cast<double>(change().value_or(observe::RevisionRef{}).main); }

    QVariantList chips();
    // Selects that one and asks for the tab that shows it. Of several (an append to each member, a watch event for each
    // watcher) each call takes the next.
    Q_INVOKABLE void choose(int chip);
    bool select(int chip);  // the first half of choose(); returns false if the link leads nowhere
    void openTab(int chip);
    void selectEntryAt(const observe::EntryRef& entry, const observe::WalRecordRef& record);  // saves a search
    Q_INVOKABLE void openView(int chip);  // opens the workspace of a record or a revision, and keeps the selection
    EntryOutcomes* outcomes() const;

signals:
    void changed();
    void tracedChanged();
    void outcomesChanged();

private:
    static constexpr int kChips = 5;

    // This holds what the files say about the selection. The pool thread reads only `stop`.
    struct FileSearch {
        std::atomic<bool> stop = false;
        bool reading = false, resolved = false;
        EntryOutcomes* outcomes = nullptr;
        std::optional<observe::EntryRef> entry;  // that created the selected revision
        std::int64_t revision = 0;               // that the selected entry created
    };

    bool isSameWrite() const;
    void selected();
    void forget();
    void find();
    void seek();
    void findReportedRecord();
    std::vector<observe::Subject> collectSubjects();
    observe::TimeNs timeOf(const observe::Subject& subject) const;
    std::vector<observe::Subject> subjectsOf(Chip chip);
    const observe::PutTrail::Stored* stored() const;
    std::optional<observe::Flight> findMessage() const;
    // Looks into the files of a member for what the events do not tell.
    void readFiles();
    void readRecord(const observe::WalRecordRef& record);
    void readEntry(const observe::EntryRef& entry);
    std::string folderOf(observe::NodeId node) const;  // empty: its files are not here
    observe::NodeId nodeWithFiles() const;
    Session* session() const;
    const OfflineSource* offline() const;  // null unless files are open instead of a cluster
    std::optional<observe::EntryFate> reportedFate(const observe::EntryRef& entry) const;
    bool trailEndsEarly() const;
    void requestOutcomes();
    bool readOutcomes();
    void outcomesAdvanced();
    bool isCompacted(std::int64_t revision) const;

    QVariantMap shown(Chip chip);
    QString textOf(Chip chip, const observe::Subject& subject, int count);
    QString placeOf(Chip chip, const observe::Subject& subject);
    QString valueOf(Chip chip, const observe::Subject& subject, int count);
    QString whyNone(Chip chip);
    QString whyNotInFiles(Chip chip);

    const Player& m_player;
    Roster& m_roster;
    Selection& m_selection;
    const observe::History* m_history = nullptr;
    const observe::ClusterState* m_view = nullptr;
    observe::WriteTimes m_times;
    observe::TimeNs m_selectedNs = 0;  // the playhead then

    bool m_found = false;            // the next are those of the selection
    observe::TimeNs m_soughtNs = 0;  // the end of the history then
    bool m_namesRemoval = false;     // at the playhead, the selected entry removes a member
    std::optional<observe::PutTrail> m_write;
    std::optional<observe::WalRecordRef> m_record;            // as the file has it
    std::optional<observe::EntryRef> m_recordEntry;           // what the selected record holds
    std::optional<std::optional<observe::Flight>> m_message;  // once it was looked for
    bool m_recordIsNoEntry = false;                           // the selected record is a HardState, for example
    std::optional<std::vector<observe::Subject>> m_subjects;
    std::shared_ptr<FileSearch> m_files;
    std::optional<observe::EntryFate> m_reportedFate;    // at the last frame
    std::optional<observe::WalRecordRef> m_givenRecord;  // during selectEntryAt()
    bool m_traced = false;
};

}  // namespace raftarium::gui
