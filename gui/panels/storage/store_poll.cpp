// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/panels/storage/store_poll.h"

#include "cluster/control/client/denial.h"
#include "cluster/control/client/etcd_client.h"
#include "gui/panels/status_reader.h"
#include "gui/session/models/node_knowledge.h"
#include "gui/session/models/on_pool.h"
#include "gui/session/models/text/say.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>
#include <map>
#include <utility>

namespace raftarium::gui {

namespace {

std::uint64_t storeFileBytes(const Roster::Endpoint& member) {  // 0: there is none
    if (!member.can().localProcess) return 0;
    const QString folder = member.dataDir + QStringLiteral("/member/snap/");
    return static_cast<std::uint64_t>(std::max(QFileInfo(folder + QStringLiteral("backend.lmdb")).size(),
                                               QFileInfo(folder + QStringLiteral("db")).size()));
}

// A member's status names them, as "memberID:7 alarm:NOSPACE". To ask for their list would put an entry into the
// cluster's log each time.
std::vector<client::AlarmInfo> alarmsAmong(const std::vector<std::string>& errors) {
    const QRegularExpression alarm(QStringLiteral("^(?:memberID: *(\\d+) +)?alarm: *(NOSPACE|CORRUPT)"));
    std::vector<client::AlarmInfo> out;
    for (const std::string& error : errors)
        if (const auto found = alarm.match(QString::fromStdString(error)); found.hasMatch())
            out.push_back({found.captured(1).toULongLong(), found.captured(2) == u"NOSPACE" ? 1 : 2});
    return out;
}
}  // namespace

struct StorePoller::Clients {
    StatusReader statuses;
    std::map<QString, std::unique_ptr<client::StoreReader>> readers;  // by socket

    client::StoreReader& readerOf(const Roster::Endpoint& member) {
        auto& reader = readers[member.adminSocket];
        if (!reader) reader = client::StoreReader::create("unix:" + member.adminSocket.toStdString());
        return *reader;
    }

    StorePoll poll(const QString& chosen, const std::vector<Roster::Endpoint>& members) {
        StorePoll out;
        out.member = chosen;
        for (const Roster::Endpoint& member : members) {
            if (member.address.isEmpty()) {
                out.sizes.push_back({member.name, 0, 0});
                out.unreachable = out.unreachable || member.name == chosen;
                continue;
            }
            const auto status = statuses.read(member);
            out.sizes.push_back({member.name, status ? status->dbSize : 0, status ? status->dbSizeInUse : 0});
            if (member.name != chosen) continue;
            if (member.can().storeInternals) {
                auto figures = readerOf(member).storage("", 1);
                out.whole = figures.ok();
                if (figures) {
                    out.figures = std::move(*figures);
                } else {
                    out.figures.size = out.figures.sizeInUse = status ? 0 : storeFileBytes(member);
                    out.silent = out.figures.size > 0;
                    if (!out.silent) out.error = say(figures.error());
                }
            } else if (status) {
                out.foreign = true;
                out.alarms = alarmsAmong(status->errors);
                out.figures.size = static_cast<std::uint64_t>(status->dbSize);
                out.figures.sizeInUse = static_cast<std::uint64_t>(status->dbSizeInUse);
                out.figures.quota = static_cast<std::uint64_t>(std::max<std::int64_t>(status->dbSizeQuota, 0));
                out.figures.revision = status->header.revision;
            } else {
                out.denied = client::isDenial(status.error());
                out.figures.size = out.figures.sizeInUse = out.denied ? 0 : storeFileBytes(member);
                out.silent = out.figures.size > 0;
                if (!out.silent) out.error = say(status.error());
            }
        }
        return out;
    }
};

StorePoller::StorePoller(std::function<void(StorePoll)> taken)
    : m_taken(std::move(taken)), m_clients(std::make_shared<Clients>()) {}

void StorePoller::ask(const QString& member, const std::vector<Roster::Endpoint>& members) {
    if (m_asking) return;
    m_asking = true;
    onPool(
        this, [member, members, clients = m_clients] { return clients->poll(member, members); },
        [this](StorePoll poll) {
            m_asking = false;
            if (poll.denied) m_clients = std::make_shared<Clients>();  // the user may try again
            m_taken(std::move(poll));
        });
}

}  // namespace raftarium::gui
