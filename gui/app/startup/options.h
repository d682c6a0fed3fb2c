// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// The command line of the app.
#pragma once

#include "cluster/common/base/result.h"
#include "gui/app/startup/remote_options.h"
#include "gui/app/web/browser_options.h"

#include <QSize>
#include <QString>
#include <QStringList>

#include <optional>

namespace raftarium::gui {

inline constexpr int kWidthLeast = 900, kHeightLeast = 600;  // of the window

struct Options {
    QString open;    // cluster name; empty: the last one, or a new one
    QString replay;  // trace file
    QString situation;
    QString lesson;            // name, number or file of a lesson to begin with
    QString schedule;          // one to play as a lesson
    int lessonStep = 1;        // and its step to begin at
    QString exercise;          // name or file of an exercise to start, or to grade `submissions` against
    QString student;           // the name for submissions; empty: as last time
    QString submissions;       // a folder, zip archive or recording to grade
    QStringList offlinePaths;  // data directories, a snapshot file or a WAL, to open without a cluster
    QString workspace;         // cluster | keys | wal; empty: the one that suits what is opened
    RemoteOptions remote;
    BrowserOptions browser;
    QString shareUrl;  // see classroom::ShareOptions
    int sharePort = 0;
    QString record;             // trace file to write
    bool redactValues = false;  // it gets no values of keys
    QString theme;              // night | projector; empty: as last time
    QString language;           // one of Settings::languages(); empty: as last time
    QSize size;
    int view = 0;             // the picture, an index into ViewList
    bool viewPinned = false;  // --view or --select was given, so the captions of a recording change neither
    int tab = -1;             // of the inspector, of tabNames(); -1: it stays closed
    int tabBeside = -1;       // a second one
    bool inspect = false;     // the inspector has the room
    QString select;           // name of a member
    double seek = -1;         // seconds after the beginning; the view stands there, paused. < 0: it is not moved
    QString screenshot;       // PNG file
    QString film;             // file, or folder of PNG files (FilmWriter)
    double filmSeconds = 5, filmSpeed = 1;
    double atSeconds = -1;  // < 0: 10, or 1 where the view stands still
    QString frameStats;     // JSON file to write at the end: what a frame costs (FrameStats)
    int nodes = 5;
    QString pace;         // classroom | paper | etcd
    QString engine;       // raftarium | etcd; empty if neither --engine nor --etcd-program is given
    QString etcdProgram;  // empty means etcd on the PATH
    bool tls = false, clientCertAuth = false;  // of a new cluster
    double scale = 0;
    QString textAndExit;  // --help, --version
    bool browseLessons = false;
    bool plainStart = false;  // the command line sets nothing but the appearance
};

// As the command line calls them; in the order of Inspector.qml.
const QStringList& tabNames();

// An error names the option, its value and the values that are allowed.
base::Result<Options> parseOptions(const QStringList& arguments);

}  // namespace raftarium::gui
