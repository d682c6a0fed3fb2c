// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "cluster/tools/ctl/ctl_password.h"

#include "cluster/tools/ctl/ctl_exit.h"

#include <cerrno>
#include <cstdio>
#include <termios.h>
#include <unistd.h>

namespace raftarium::tools {
namespace {

constexpr char kEndOfLine = '\n', kReturn = '\r', kInterrupt = 0x03, kEndOfInput = 0x04, kEraseLine = 0x15;
constexpr char kBackspace = 0x08, kDelete = 0x7f;

// One byte at a time: what follows the line is for others.
bool nextByte(char& byte) {
    ssize_t count = 0;
    do count = ::read(STDIN_FILENO, &byte, 1);
    while (count < 0 && errno == EINTR);
    return count == 1;
}

std::optional<std::string> nextLine() {
    std::string line;
    char byte = 0;
    while (nextByte(byte)) {
        if (byte == kEndOfLine) return line;
        line += byte;
    }
    return line.empty() ? std::nullopt : std::optional(line);
}

// The keys come as bytes while this exists, Ctrl-C too: a program that it ended would leave a terminal that shows
// nothing.
class SilentTerminal {
public:
    explicit SilentTerminal(const termios& before) : m_before(before) {
        termios silent = before;
        silent.c_lflag &= ~static_cast<tcflag_t>(ECHO | ICANON | ISIG);
        silent.c_cc[VMIN] = 1;
        silent.c_cc[VTIME] = 0;
        ::tcsetattr(STDIN_FILENO, TCSADRAIN, &silent);
    }
    ~SilentTerminal() { ::tcsetattr(STDIN_FILENO, TCSADRAIN, &m_before); }
    SilentTerminal(const SilentTerminal&) = delete;
    SilentTerminal& operator=(const SilentTerminal&) = delete;

private:
    const termios m_before;
};

void eraseCharacter(std::string& typed) {
    while (!typed.empty()) {
        const bool continues = (static_cast<unsigned char>(typed.back()) & 0xC0) == 0x80;  // within a UTF-8 character
        typed.pop_back();
        if (!continues) return;
    }
}

std::optional<std::string> typedLine() {
    std::string typed;
    char byte = 0;
    while (nextByte(byte) && byte != kInterrupt) {
        if (byte == kEndOfLine || byte == kReturn || (byte == kEndOfInput && typed.empty())) return typed;
        if (byte == kBackspace || byte == kDelete)
            eraseCharacter(typed);
        else if (byte == kEraseLine)
            typed.clear();
        else
            typed += byte;
    }
    return std::nullopt;
}

}  // namespace

UserArgument parseUser(const std::string& text) {
    const std::size_t colon = text.find(':');
    if (colon == std::string::npos) return {text, std::nullopt};
    return {text.substr(0, colon), text.substr(colon + 1)};
}

base::Result<std::string> askPassword(const std::string& question) {
    termios terminal{};
    std::optional<SilentTerminal> silent;  // before the question: some type fast
    if (::tcgetattr(STDIN_FILENO, &terminal) == 0) silent.emplace(terminal);
    std::fputs(question.c_str(), stdout);
    std::fflush(stdout);
    auto answer = silent ? typedLine() : nextLine();
    std::fputs("\n", stdout);
    std::fflush(stdout);
    if (answer) return std::move(*answer);
    return usage(silent ? "interrupted" : "cannot read a password: standard input is empty and is not a terminal");
}

base::Result<std::string> askNewPassword(const std::string& user) {
    auto password = askPassword("Password of " + user + ": ");
    if (!password) return password;
    if (password->empty()) return usage("empty password");
    const auto again = askPassword("Type password of " + user + " again for confirmation: ");
    if (!again) return again;
    if (*again != *password) return usage("given passwords are different");
    return password;
}

std::string readPassword() {
    const std::string line = nextLine().value_or("");
    const std::size_t begin = line.find_first_not_of(" \t\r");
    if (begin == std::string::npos) return {};
    return line.substr(begin, line.find_first_of(" \t\r", begin) - begin);
}

}  // namespace raftarium::tools
