// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// Pictures one after another: as numbered PNG files in a folder, as a moving picture (WebP), which browsers and slides
// show, or as a film where ffmpeg is installed. GUI thread; a film is encoded by ffmpeg's own process.
#pragma once

#include "cluster/common/base/result.h"

#include <QImage>
#include <QString>

#include <functional>
#include <memory>

namespace raftarium::gui {

base::Error cannotWrite(const QString& path);

class FilmWriter {
public:
    using Done = std::function<void(const base::Status&)>;

    static bool canFilm();  // ffmpeg is there
    // "x.webp" is a moving picture; a name with another ending ("x.mp4", "x.webm") is a film; any other is a folder,
    // which is made. ".8" is no ending.
    static base::Result<std::unique_ptr<FilmWriter>> create(const QString& path, int framesPerSecond);
    virtual ~FilmWriter() = default;  // before done(): a film that is not whole is deleted

    virtual base::Status add(const QImage& image) = 0;  // all of one size
    // Calls `done` when the file is whole; nothing is added after this.
    virtual void finish(Done done) = 0;
};

}  // namespace raftarium::gui
