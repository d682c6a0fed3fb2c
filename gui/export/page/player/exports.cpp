// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// This file exports the functions that the page's script calls. Returned strings and arrays are valid until the next
// call.
#include "gui/export/page/player/drawing_data.h"
#include "gui/export/page/player/scene.h"
#include "gui/export/page/standin/translations.h"
#include "gui/session/models/text/say.h"

#include <cstdlib>
#include <emscripten.h>
#include <memory>

namespace {

using raftarium::player::Scene;
using raftarium::player::Session;

struct Playback {
    Session session;
    Scene scene{session};
};
std::unique_ptr<Playback>& playback() {
    static auto one = std::make_unique<Playback>();
    return one;
}
Session& session() { return playback()->session; }
Scene& scene() { return playback()->scene; }
std::vector<float>& shapeData() {
    static std::vector<float> data;
    return data;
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
EMSCRIPTEN_KEEPALIVE int appendRecording(char* bytes, int size) {
    std::string taken(bytes, static_cast<std::size_t>(size));
    std::free(bytes);
    return session().append(std::move(taken)) ? 1 : 0;
}
EMSCRIPTEN_KEEPALIVE void clearRecording() { playback() = std::make_unique<Playback>(); }
EMSCRIPTEN_KEEPALIVE double readOn(int events) { return session().read(static_cast<std::size_t>(events)); }
EMSCRIPTEN_KEEPALIVE const char* whatIsWrong() { return kept(session().error()); }
EMSCRIPTEN_KEEPALIVE void speak(char* table, int size) {
    raftarium::page::setTranslations({table, static_cast<std::size_t>(size)});
    std::free(table);
}

EMSCRIPTEN_KEEPALIVE const char* views() { return kept(Scene::views()); }
EMSCRIPTEN_KEEPALIVE void chooseView(const char* lines) { scene().choose(lines); }
EMSCRIPTEN_KEEPALIVE const float* draw(double at, double width, double height, double cornerWidth, double cornerHeight,
                                       double unit, int textPixels, double speed, int playing, int dark,
                                       int reducedMotion, int values, int freePlay) {
    scene().draw(timeOf(at), {.size = {width, height},
                              .corner = {cornerWidth, cornerHeight},
                              .unit = unit,
                              .textPixels = textPixels,
                              .speed = speed,
                              .playing = playing != 0,
                              .dark = dark != 0,
                              .reducedMotion = reducedMotion != 0,
                              .values = values != 0,
                              .freePlay = freePlay != 0});
    raftarium::player::encodeShapes(scene().shapes(), shapeData());
    return shapeData().data();
}
EMSCRIPTEN_KEEPALIVE int shapeNumbers() { return static_cast<int>(shapeData().size()); }
EMSCRIPTEN_KEEPALIVE const char* drawnTexts() { return kept(raftarium::player::encodeTexts(scene().shapes())); }
EMSCRIPTEN_KEEPALIVE const char* description() { return kept(scene().output().description.toStdString()); }
EMSCRIPTEN_KEEPALIVE int isMoving() { return scene().output().moving ? 1 : 0; }
EMSCRIPTEN_KEEPALIVE const char* tooltipAt(double x, double y) { return kept(scene().tooltipAt({x, y})); }
EMSCRIPTEN_KEEPALIVE const char* clickAt(double x, double y) { return kept(scene().click({x, y})); }
EMSCRIPTEN_KEEPALIVE void clearSelection() { scene().clearSelection(); }

EMSCRIPTEN_KEEPALIVE double lasts() { return static_cast<double>(session().endNs()); }
EMSCRIPTEN_KEEPALIVE const double* steps() { return session().steps().data(); }
EMSCRIPTEN_KEEPALIVE int stepCount() { return static_cast<int>(session().steps().size()); }
EMSCRIPTEN_KEEPALIVE double messageNs() { return static_cast<double>(scene().messageNs()); }
EMSCRIPTEN_KEEPALIVE const char* stateAt(double at) { return kept(session().state(timeOf(at))); }
EMSCRIPTEN_KEEPALIVE const char* happened() { return kept(session().happened()); }
EMSCRIPTEN_KEEPALIVE const char* captionAt(double at) {
    return kept(raftarium::gui::say(session().caption(timeOf(at)).text).toStdString());
}
EMSCRIPTEN_KEEPALIVE double autoSpeedAt(double at) { return session().autoSpeed(timeOf(at)); }
EMSCRIPTEN_KEEPALIVE const char* keysAt(double at) { return kept(session().keys(timeOf(at))); }
EMSCRIPTEN_KEEPALIVE const char* writeAt(double at, double index) {
    return kept(session().write(timeOf(at), static_cast<std::uint64_t>(index)));
}
EMSCRIPTEN_KEEPALIVE const char* whySelection(double at) {
    return kept(session().whySubject(timeOf(at), scene().selection()));
}
EMSCRIPTEN_KEEPALIVE const char* whyNode(double at, const char* id) {
    return kept(session().whyNode(timeOf(at), std::strtoull(id, nullptr, 16)));
}
}
