// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This program is a native build of the player's code, whose output must match the browser's.
// Usage: answer_states RECORDING BEGIN_NS    reads lines of "TIME state" or "TIME VIEW" from stdin, and prints for each
// the cluster's state or the view's text
#include "gui/export/page/player/json.h"
#include "gui/export/page/player/scene.h"
#include "gui/session/models/text/language.h"

#include <QCoreApplication>
#include <QLocale>

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <iterator>

namespace {

// Returns the description and then every text of the view.
std::string textsOf(raftarium::player::Scene& scene, const std::string& view, raftarium::observe::TimeNs at) {
    scene.choose(view);
    scene.draw(at, {.size = {1400, 800}, .unit = 1.25, .textPixels = 20, .playing = true});
    raftarium::player::Json json;
    json.open('[').value(scene.output().description.toStdString());
    for (const auto& text : scene.shapes().texts()) json.value(text.text.toStdString());
    return json.close(']').take();
}

}  // namespace

int main(int count, char** arguments) {
    if (count != 3) return 2;
    const QCoreApplication app(count, arguments);
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));
    const raftarium::gui::Language english;  // for the plural forms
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
    raftarium::player::Scene scene(session);
    std::string query;
    for (raftarium::observe::TimeNs at = 0; std::cin >> at >> query;)
        std::cout << (query == "state" ? session.state(at) : textsOf(scene, query, at)) << "\n";
    return 0;
}
