// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Illustrator draws the pictures of a handout with the stage's views. It reads the exported recording rather than the
// session, so a picture cannot show a value that the export omits. It needs no window, and uses the current language.
#pragma once

#include "cluster/web/page/page.h"
#include "cluster/web/page/sections.h"
#include "gui/export/page/player/scene.h"

#include <string>
#include <vector>

namespace raftarium::gui {

class Illustrator {
public:
    static constexpr QSizeF kWideSize{940, 552};
    static constexpr std::size_t kMaxPictures = 60;
    static constexpr std::size_t kMaxSvgBytes = 1536U << 10;  // of all pictures of a page

    // `content` must outlive this object.
    explicit Illustrator(const page::PageContent& content);

    // Reads the next part of the recording and returns the share that has been read. The other functions need 1.
    base::Result<double> load();

    // Returns the captions and bookmarks or, if there are none, the session's main events.
    std::vector<page::Section> sections();
    // The result is valid until the next call.
    const ShapeList& draw(const page::Section& section, QSizeF size);
    // Returns page::sectionsHtml() with pictures.
    std::string sectionsHtml();

private:
    std::vector<observe::Caption> eventCaptions();
    observe::TimeNs settledTime(const page::Section& section);
    bool repeats(const page::Section& section, const page::Section& previous);
    std::string svg(const page::Section& section, QSizeF size);

    const page::PageContent& m_content;
    player::Session m_session;
    player::Scene m_scene{m_session};
    std::string m_openError;
};

}  // namespace raftarium::gui
