// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/server/rpc/edge/name_lookups.h"

#include "cluster/server/rpc/edge/socket_address.h"

#include <algorithm>
#include <array>
#include <csignal>
#include <cstring>
#include <mutex>
#include <netdb.h>
#include <netinet/in.h>
#include <pthread.h>
#include <system_error>
#include <thread>
#include <utility>

namespace raftarium::rpc {
namespace {

constexpr base::Nanoseconds kUsedAgain = base::kSecond;
constexpr base::Nanoseconds kNewerWithin = 300 * base::kMillisecond;
constexpr std::size_t kLookupsMax = 64;

base::Error notResolved(const std::string& name, int code) {
    const bool none = code == EAI_NONAME || code == EAI_NODATA || code == EAI_ADDRFAMILY;
    return {none ? base::Errc::notFound : base::Errc::unavailable,
            "cannot resolve host \"" + name + "\": " + gai_strerror(code)};
}

}  // namespace

struct NameLookups::Round {
    std::vector<Question*> waiting;
};

struct NameLookups::Link {
    std::mutex mutex;
    NameLookups* owner = nullptr;  // null: it is gone
};

// --- Questions -----------------------------------------------------------------------------------------------------

void NameLookups::Question::join(const std::shared_ptr<Round>& round) {
    m_round = round;
    m_round->waiting.push_back(this);
}

void NameLookups::Question::leave() {
    if (const auto round = std::exchange(m_round, nullptr)) std::erase(round->waiting, this);
}

void NameLookups::Question::answer(const Answer& answer) {
    leave();
    m_patience.stop();
    const Done done = std::exchange(m_done, nullptr);
    done(answer);
}

// --- Look-ups ------------------------------------------------------------------------------------------------------

NameLookups::NameLookups(EdgeThread& thread, Ask ask, Reuse reuse)
    : m_thread(thread), m_ask(std::move(ask)), m_reuse(reuse), m_link(std::make_shared<Link>()) {
    m_link->owner = this;
}

NameLookups::~NameLookups() {
    const std::lock_guard lock(m_link->mutex);
    m_link->owner = nullptr;
}

std::unique_ptr<NameLookups::Question> NameLookups::ask(const std::string& name, Done done) {
    auto question = std::make_unique<Question>(m_thread, std::move(done));
    Name& asked = m_names[name];
    if (!asked.known.empty() && m_thread.now() < asked.knownSince + kUsedAgain) {
        question->answer(std::vector(asked.known));
        return question;
    }
    if (asked.round == nullptr) begin(name);
    question->join(asked.round);
    if (!asked.known.empty())
        question->m_patience.start(kNewerWithin,
                                   [waiting = question.get(), old = asked.known] { waiting->answer(old); });
    return question;
}

// The thread may outlive this object, and the process end before it.
void NameLookups::begin(const std::string& name) {
    m_names[name].round = std::make_shared<Round>();
    ++m_underWay;
    const auto tell = [link = m_link, name](const Answer& answer) {
        const std::lock_guard lock(link->mutex);
        if (link->owner == nullptr) return;
        link->owner->m_thread.post([link, name, answer] {
            if (link->owner != nullptr) link->owner->answered(name, answer);
        });
    };
    try {
        if (m_underWay > kLookupsMax)
            return tell(base::Error{base::Errc::unavailable, "too many DNS lookups are in progress"});
        lookUpApart([tell, name, ask = m_ask] { tell(ask(name)); });
    } catch (const std::system_error& error) {
        tell(base::Error{base::Errc::unavailable,
                         std::string("cannot start a thread for the DNS lookup: ") + error.what()});
    }
}

void NameLookups::answered(const std::string& name, const Answer& answer) {
    --m_underWay;
    const auto found = m_names.find(name);
    const std::shared_ptr<Round> round = std::exchange(found->second.round, nullptr);
    Answer told = answer;
    if (m_reuse == Reuse::yes && answer.ok() && !answer->empty()) {
        found->second.known = *answer;
        found->second.knownSince = m_thread.now();
    } else if (!found->second.known.empty() && !answer.ok() && answer.error().code == base::Errc::unavailable) {
        told = found->second.known;
    } else {
        m_names.erase(found);
    }
    while (!round->waiting.empty()) round->waiting.back()->answer(told);
}

void lookUpApart(std::function<void()> work) {
    std::thread([work = std::move(work)] {
        sigset_t all;
        sigfillset(&all);
        pthread_sigmask(SIG_BLOCK, &all, nullptr);
        pthread_setname_np(pthread_self(), "name-lookup");
        work();
    }).detach();
}

// --- The system's answers ------------------------------------------------------------------------------------------

NameLookups::Answer addressesOf(const std::string& name) {
    addrinfo hints = {};
    hints.ai_socktype = SOCK_STREAM;
    addrinfo* found = nullptr;
    if (const int code = getaddrinfo(name.c_str(), nullptr, &hints, &found); code != 0) return notResolved(name, code);
    std::vector<std::string> out;
    for (const addrinfo* each = found; each != nullptr; each = each->ai_next) {
        SocketAddress address;
        std::memcpy(&address.bytes, each->ai_addr, each->ai_addrlen);
        address.length = each->ai_addrlen;
        std::string text = address.ip();
        if (!text.empty() && std::find(out.begin(), out.end(), text) == out.end()) out.push_back(std::move(text));
    }
    freeaddrinfo(found);
    if (out.empty()) return notResolved(name, EAI_NONAME);
    return out;
}

NameLookups::Answer namesOf(const std::string& address) {
    const auto parsed = SocketAddress::ofIp(address, 0);
    if (!parsed) return notResolved(address, EAI_NONAME);
    const bool v4 = parsed->family() == AF_INET;
    const void* const bytes =
        v4 ? static_cast<const void*>(&reinterpret_cast<const sockaddr_in&>(parsed->bytes).sin_addr)
           : &reinterpret_cast<const sockaddr_in6&>(parsed->bytes).sin6_addr;
    // Not getnameinfo(), which gives one name only.
    std::array<char, 16 << 10> buffer;
    hostent entry = {};
    hostent* found = nullptr;
    int fault = 0;
    gethostbyaddr_r(bytes, v4 ? sizeof(in_addr) : sizeof(in6_addr), parsed->family(), &entry, buffer.data(),
                    buffer.size(), &found, &fault);
    if (found == nullptr) return notResolved(address, fault == HOST_NOT_FOUND ? EAI_NONAME : EAI_AGAIN);
    std::vector<std::string> out;
    const auto add = [&out](std::string name) {
        if (name.ends_with('.')) name.pop_back();
        if (!name.empty()) out.push_back(std::move(name));
    };
    add(found->h_name);
    for (char** alias = found->h_aliases; *alias != nullptr; ++alias) add(*alias);
    return out;
}

}  // namespace raftarium::rpc
