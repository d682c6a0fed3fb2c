// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file exports the functions that the page's script calls. Returned strings and arrays are valid until the next
// call.
#include "gui/page/player/scene.h"
#include "gui/page/standin/translations.h"

#include <cstdlib>
#include <emscripten.h>
#include <memory>

namespace {

using raftarium::player::Scene;
using raftarium::player::Session;
using raftarium::player::View;

Session& session() {
    static Session one;
    return one;
}
Scene& scene() {
    static Scene one(session());
    return one;
}
const char* kept(std::string text) {
    static std::string last;
    last = std::move(text);
    return last.c_str();
}
raftarium::observe::TimeNs timeOf(double at) { return static_cast<raftarium::observe::TimeNs>(at); }

}  // namespace

extern "C" {

// Takes ownership of `bytes`, which must come from malloc.
EMSCRIPTEN_KEEPALIVE const char* openRecording(char* bytes, int size, const char* beginNs) {
    std::string taken(bytes, static_cast<std::size_t>(size));
    std::free(bytes);
    return kept(session().open(std::move(taken), std::strtoll(beginNs, nullptr, 10)));
}
EMSCRIPTEN_KEEPALIVE double readOn(int events) { return session().read(static_cast<std::size_t>(events)); }
EMSCRIPTEN_KEEPALIVE const char* whatIsWrong() { return kept(session().error()); }
EMSCRIPTEN_KEEPALIVE void speak(char* table, int size) {
    raftarium::page::setTranslations({table, static_cast<std::size_t>(size)});
    std::free(table);
}

EMSCRIPTEN_KEEPALIVE const float* draw(double at, double width, double height, double unit, int letters, double speed,
                                       int dark, int still, int values) {
    scene().draw(timeOf(at), {width, height, unit, letters, speed, dark != 0, still != 0, values != 0});
    return scene().shapes().data();
}
EMSCRIPTEN_KEEPALIVE int shapeNumbers() { return static_cast<int>(scene().shapes().size()); }
EMSCRIPTEN_KEEPALIVE const char* drawnTexts() { return kept(scene().texts()); }
EMSCRIPTEN_KEEPALIVE const char* thingAt(double x, double y) { return kept(scene().at(x, y)); }

EMSCRIPTEN_KEEPALIVE double lasts() { return static_cast<double>(session().endNs()); }
EMSCRIPTEN_KEEPALIVE const double* steps() { return session().steps().data(); }
EMSCRIPTEN_KEEPALIVE int stepCount() { return static_cast<int>(session().steps().size()); }
EMSCRIPTEN_KEEPALIVE double messageNs() { return static_cast<double>(scene().messageNs()); }
EMSCRIPTEN_KEEPALIVE const char* describedAt(double at) { return kept(session().described(timeOf(at))); }
EMSCRIPTEN_KEEPALIVE const char* stateAt(double at) { return kept(session().state(timeOf(at))); }
EMSCRIPTEN_KEEPALIVE const char* happened() { return kept(session().happened()); }
EMSCRIPTEN_KEEPALIVE const char* keysAt(double at) { return kept(session().keys(timeOf(at))); }
EMSCRIPTEN_KEEPALIVE const char* writeAt(double at, double index) {
    return kept(session().write(timeOf(at), static_cast<std::uint64_t>(index)));
}
EMSCRIPTEN_KEEPALIVE const char* whyNode(double at, const char* id) {
    return kept(session().whyNode(timeOf(at), std::strtoull(id, nullptr, 16)));
}
}
