// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// ClassServer serves a live class on its own thread, and listens for as long as it exists. Only its destructor waits
// for that thread.
#pragma once

#include "cluster/common/base/result.h"
#include "cluster/observe/event.h"
#include "cluster/web/classroom/ballot_box.h"

#include <memory>

namespace raftarium::classroom {

inline constexpr int kDefaultPort = 8379;
inline constexpr std::size_t kMaxConnections = 3 * kMaxStudents;

struct ShareOptions {
    std::string address = "127.0.0.1";  // IPv4
    int port = 0;  // 0 for the default. If that is taken and there is no public URL, one of the next ports is used
    std::string publicUrl{};  // of a tunnel or proxy, without a default port or a trailing slash
};

class ClassServer {
public:
    // `ballots` must outlive the server.
    static base::Result<std::unique_ptr<ClassServer>> start(const ShareOptions& options, BallotBox& ballots);
    ~ClassServer();

    const std::string& url() const { return m_url; }  // "http://192.168.1.20:8379/K7M4QX"

    void show(Screen screen, Playhead playhead);
    void reveal(RevealedLesson lesson);  // stays available until the next call, even between lessons
    void restartStage(std::vector<observe::Event> history);  // see StageFeed
    void appendEvents(std::vector<observe::Event> events);

private:
    struct Parts;
    ClassServer(std::string url, std::unique_ptr<Parts> parts);

    std::string m_url;
    std::unique_ptr<Parts> m_parts;
};

}  // namespace raftarium::classroom
