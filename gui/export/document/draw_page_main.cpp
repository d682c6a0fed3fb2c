// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

#include "gui/export/document/draw_page_main.h"

#include "gui/export/document/illustrator.h"
#include "gui/session/models/text/language.h"

#include <QCoreApplication>
#include <QFile>
#include <QLocale>

#include <cstdio>
#include <utility>

namespace raftarium::gui {

namespace {

// The input is read more than once, so it must be a file.
base::Status readPageInput(page::PageContent& content) {
    const std::string path = "/proc/self/fd/0";
    auto captions = observe::readCaptions(path);
    if (!captions) return captions.error();
    content.captions = std::move(*captions);
    QFile file(QString::fromStdString(path));
    if (!file.open(QIODevice::ReadOnly)) return base::Error{base::Errc::ioError, file.errorString().toStdString()};
    content.recording = file.readAll().toStdString();
    return {};
}

base::Status printPageSections(page::PageContent& content) {
    if (auto read = readPageInput(content); !read) return read;
    Illustrator illustrator(content);
    for (double share = 0; share < 1;) {
        const auto loaded = illustrator.load();
        if (!loaded) return loaded.error();
        share = *loaded;
    }
    const std::string html = illustrator.sectionsHtml();
    if (std::fwrite(html.data(), 1, html.size(), stdout) == html.size() && std::fflush(stdout) == 0) return {};
    return base::Error{base::Errc::ioError, "cannot write to standard output"};
}

}  // namespace

std::optional<int> drawPageIfRequested(int argc, char** argv) {
    if (argc != 5 || argv[1] != page::kDrawPageArgument) return std::nullopt;
    page::PageContent content;
    content.language = argv[2];
    content.beginNs = QByteArray(argv[3]).toLongLong();
    content.hasValues = QByteArray(argv[4]) == "1";
    qputenv("LC_ALL", "C.UTF-8");  // Qt warns about any other encoding
    const QCoreApplication app(argc, argv);
    QLocale::setDefault(QLocale(QLocale::English, QLocale::UnitedStates));  // groups digits as the page's player does
    Language language;
    language.use(QString::fromStdString(content.language));
    const base::Status printed = printPageSections(content);
    if (!printed) std::fprintf(stderr, "raftarium: %s\n", printed.error().text.c_str());
    return printed.ok() ? 0 : 1;
}

}  // namespace raftarium::gui
