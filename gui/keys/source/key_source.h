// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Where the panel reads keys: the running members, or what a recording knows. No call blocks the GUI thread.
#pragma once

#include "cluster/client/key_past.h"
#include "gui/keys/source/key_page.h"
#include "gui/keys/source/key_search.h"
#include "gui/models/followed_session.h"

#include <QObject>
#include <QPointer>
#include <QQmlEngine>

#include <cstddef>
#include <functional>
#include <memory>
#include <string>
#include <utility>

namespace raftarium::gui {

class RecordedStore;

class KeySource : public QObject {
    Q_OBJECT
    QML_ELEMENT
    Q_PROPERTY(raftarium::gui::Session* session READ session WRITE setSession NOTIFY sessionChanged)
    Q_PROPERTY(bool recorded READ recorded NOTIFY changed)
    // Keys can be read. Of a recording: all that it knows of keys is gathered.
    Q_PROPERTY(bool ready READ ready NOTIFY changed)
    // The newest compaction that the members of a running cluster report; 0: none.
    Q_PROPERTY(double compactRevision READ compactRevision NOTIFY compacted)

public:
    // Calls for a pool thread.
    struct Store {
        RangeCall range;
        // `known`: what was read before, or null; see readKeyPast().
        std::function<base::Result<client::KeyPast>(const std::string& key, std::size_t max,
                                                    const client::KeyPast* known)>
            past;
        // The same from what a node of ours says of the key; null: there is none.
        std::function<client::KeyPast(const std::string& key, const client::KeyRows& rows, std::size_t max,
                                      const client::KeyPast* known)>
            pastOfRows;
        // In bytes, where a recording has only the beginning of a value; null: values are whole.
        std::function<std::size_t(const std::string& key, std::int64_t revision)> valueSize;
        // The changes of all keys from a revision on, in their order (key_search.h).
        ChangesCall changes;
    };

    explicit KeySource(QObject* parent = nullptr);
    ~KeySource() override;

    Session* session() const { return m_session; }
    void setSession(Session* session);
    bool recorded() const { return m_session && m_session->phase() == Session::Replay; }
    bool ready() const;
    double compactRevision() const { return static_cast<double>(m_compacted); }
    // Of the member that is asked first: it says what etcd's API cannot. Empty: it is no node of ours.
    std::string adminSocket() const;

    // GUI thread. Runs `work` on a pool thread, then `done` on the GUI thread, unless `receiver` is gone by then.
    // False: nobody can be asked, and neither is called.
    template <typename Result>
    bool run(QObject* receiver, std::function<Result(const Store&)> work, std::function<void(Result)> done) {
        if (!ready()) return false;
        if (!recorded()) {
            m_session->api()->run<Result>(
                receiver, [work = std::move(work)](client::EtcdClient& client) { return work(storeOf(client)); },
                std::move(done));
            return true;
        }
        inPool([store = m_store, work = std::move(work), done = std::move(done), guard = QPointer<QObject>(receiver)] {
            auto result = std::make_shared<Result>(work(storeOf(*store)));
            inGui([guard, done, result] {
                if (guard) done(std::move(*result));
            });
        });
        return true;
    }

signals:
    void sessionChanged();
    void compacted();
    void selected();  // something else is selected in the window
    void changed();   // it is ready, or not any more, or answers from elsewhere

private:
    static Store storeOf(client::EtcdClient& client);
    static Store storeOf(const RecordedStore& store);
    static void inPool(std::function<void()> job);
    static void inGui(std::function<void()> call);
    void enterPhase();
    void lookForCompaction();
    void gather();

    FollowedSession m_session;
    std::shared_ptr<RecordedStore> m_store;  // shared, and not changed any more, once it is gathered
    std::size_t m_gathered = 0;              // events of the recording
    std::int64_t m_compacted = 0;
    bool m_complete = false;
};

}  // namespace raftarium::gui
