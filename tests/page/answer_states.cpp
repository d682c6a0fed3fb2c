// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This program is a native build of the player's code, whose output must match the browser's.
// Usage: answer_states RECORDING BEGIN_NS    reads one time per line from stdin, and prints the state at each
#include "gui/page/player/session.h"

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <iterator>

int main(int count, char** arguments) {
    if (count != 3) return 2;
    std::ifstream file(arguments[1], std::ios::binary);
    const std::string bytes{std::istreambuf_iterator<char>(file), {}};
    raftarium::player::Session session;
    std::string wrong = session.open(bytes, std::strtoll(arguments[2], nullptr, 10));
    while (wrong.empty()) {
        const double share = session.read(6000);
        if (share < 0) wrong = session.error();
        if (share >= 1) break;
    }
    if (!wrong.empty()) {
        std::cerr << wrong << "\n";
        return 1;
    }
    for (raftarium::observe::TimeNs at = 0; std::cin >> at;) std::cout << session.state(at) << "\n";
    return 0;
}
