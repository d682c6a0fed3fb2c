// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// HttpStudent talks to a live class on loopback, with blocking calls.
#pragma once

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QUrl>

#include <arpa/inet.h>
#include <sys/socket.h>
#include <unistd.h>

namespace raftarium::test {

class LoopbackSocket {
public:
    explicit LoopbackSocket(int port) : m_socket(socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0)) {
        const timeval patience{60, 0};
        setsockopt(m_socket, SOL_SOCKET, SO_RCVTIMEO, &patience, sizeof patience);
        const sockaddr_in address{AF_INET, htons(static_cast<std::uint16_t>(port)), {htonl(INADDR_LOOPBACK)}, {}};
        connected =
            m_socket >= 0 && ::connect(m_socket, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
    }
    ~LoopbackSocket() { close(m_socket); }
    LoopbackSocket(const LoopbackSocket&) = delete;
    LoopbackSocket& operator=(const LoopbackSocket&) = delete;

    bool write(const QByteArray& bytes) const {
        return send(m_socket, bytes.data(), static_cast<std::size_t>(bytes.size()), MSG_NOSIGNAL) == bytes.size();
    }
    // Reads until the server closes the connection. Returns "timeout" if it does not.
    QByteArray readAll() const {
        QByteArray all;
        char buffer[4096];
        ssize_t count = 0;
        while ((count = recv(m_socket, buffer, sizeof buffer, 0)) > 0) all.append(buffer, count);
        return count < 0 && errno == EAGAIN ? QByteArray("timeout") : all;
    }

    bool connected = false;

private:
    int m_socket;
};

struct HttpStudent {
    struct Response {
        int status = 0;
        QByteArray head, body;
        QJsonValue json() const { return QJsonDocument::fromJson(body).object(); }
    };

    explicit HttpStudent(const QString& address) : url(address), host(url.authority().toUtf8()) {}

    Response request(const QByteArray& method, const QByteArray& route, const QByteArray& body = {},
                     const QByteArray& headers = {}) const {
        const LoopbackSocket connection(url.port());
        connection.write(method + " " + url.path().toUtf8() + route + " HTTP/1.0\r\nHost: " + host +
                         "\r\nX-Class-Token: " + token + "\r\nContent-Length: " + QByteArray::number(body.size()) +
                         "\r\n" + headers + "\r\n" + body);
        const QByteArray all = connection.readAll();
        const qsizetype end = all.indexOf("\r\n\r\n");
        return {all.mid(9, 3).toInt(), all.left(end), all.mid(end + 4)};
    }
    int join() {
        const Response response = request("POST", "/join");
        token = response.json()["token"].toString().toUtf8();
        return response.status;
    }
    int vote(int question, int round, int choice) const {
        return request(
                   "POST", "/vote",
                   QJsonDocument(QJsonObject{{"question", question}, {"round", round}, {"choice", choice}}).toJson())
            .status;
    }
    // Waits for the next tick, and returns everything that a newcomer receives then.
    QJsonValue poll() const {
        request("GET", "/poll?after=" + QByteArray::number(request("GET", "/poll?after=0").json()["tick"].toInt()));
        HttpStudent newcomer = *this;
        newcomer.join();
        return newcomer.request("GET", "/poll?after=0&chunk=0").json();
    }

    QUrl url;
    QByteArray host, token;
};

}  // namespace raftarium::test
