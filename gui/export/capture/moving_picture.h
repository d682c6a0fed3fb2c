// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// A film as one picture that moves (animated WebP): no program has to be installed for it, browsers show it, and it can
// be put on a slide.
#pragma once

#include "gui/export/capture/film_writer.h"

namespace raftarium::gui {

base::Result<std::unique_ptr<FilmWriter>> createMovingPicture(const QString& path, int framesPerSecond);

}  // namespace raftarium::gui
