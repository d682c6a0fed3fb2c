// SPDX-License-Identifier: Apache-2.0
// SPDX-FileCopyrightText: The Raftarium authors

// These tests check that QML receives typed rows by name and is notified only of differences.
#include "gui/session/models/row_model.h"
#include "tests/runner/test_class.h"

#include <QAbstractItemModelTester>
#include <QSignalSpy>
#include <QTest>

#include <random>

using raftarium::gui::RowModel;
using raftarium::gui::Rows;

struct Named {
    Q_GADGET
    Q_PROPERTY(QString name MEMBER name CONSTANT)
    Q_PROPERTY(double size MEMBER size CONSTANT)

public:
    QString name;
    double size = 0;
    const QString& key() const { return name; }
    friend bool operator==(const Named&, const Named&) = default;
};

struct Step {
    Q_GADGET
    Q_PROPERTY(QString text MEMBER text CONSTANT)

public:
    QString text;
    friend bool operator==(const Step&, const Step&) = default;
};

class TestRowModel : public QObject {
    Q_OBJECT

private slots:
    void rolesAreTheProperties();
    void onlyDifferencesAreTold();
    void aRowKeepsItsPlaceInViews();
    void rowsWithoutKeysStayWhereTheyAre();
    void anyOrderFollowsAnyOther();
    void manyRows();
};

void TestRowModel::rolesAreTheProperties() {
    RowModel<Named> model;
    model.show({{"n1", 5}});
    const QHash<int, QByteArray> names = model.roleNames();
    QCOMPARE(names.size(), 3);
    const QModelIndex first = model.index(0);
    QCOMPARE(first.data(names.key("name")).toString(), QStringLiteral("n1"));
    QCOMPARE(first.data(names.key("size")).toDouble(), 5.0);
    QCOMPARE(first.data(names.key("row")).value<Named>(), (Named{"n1", 5}));
    QVERIFY(!first.data(Qt::DisplayRole).isValid());
}

void TestRowModel::onlyDifferencesAreTold() {
    RowModel<Named> model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.show({{"n1", 1}, {"n2", 2}, {"n3", 3}});
    QSignalSpy inserted(&model, &Rows::rowsInserted), removed(&model, &Rows::rowsRemoved);
    QSignalSpy moved(&model, &Rows::rowsMoved), changed(&model, &Rows::dataChanged), count(&model, &Rows::countChanged);
    const auto told = [&] {
        const QList<int> all{int(inserted.count()), int(removed.count()), int(moved.count()), int(changed.count()),
                             int(count.count())};
        for (QSignalSpy* spy : {&inserted, &removed, &moved, &changed, &count}) spy->clear();
        return all;
    };
    model.show({{"n1", 1}, {"n2", 2}, {"n3", 3}});
    QCOMPARE(told(), QList<int>({0, 0, 0, 0, 0}));
    model.show({{"n1", 1}, {"n2", 7}, {"n3", 3}});
    QCOMPARE(changed.value(0).value(0).toModelIndex().row(), 1);
    QCOMPARE(told(), QList<int>({0, 0, 0, 1, 0}));
    model.show({{"n1", 1}, {"n3", 3}, {"n4", 4}, {"n5", 5}});
    QCOMPARE(told(), QList<int>({1, 1, 0, 0, 1}));
    model.show({{"n5", 5}, {"n1", 1}, {"n3", 3}, {"n4", 4}});
    QCOMPARE(told(), QList<int>({0, 0, 1, 0, 0}));
    model.show({});
    QCOMPARE(told(), QList<int>({0, 1, 0, 0, 1}));
}

void TestRowModel::aRowKeepsItsPlaceInViews() {
    RowModel<Named> model;
    model.show({{"n1", 1}, {"n2", 2}, {"n3", 3}});
    const QPersistentModelIndex third = model.index(2), second = model.index(1);
    model.show({{"n3", 9}, {"n0", 0}, {"n1", 1}});
    QCOMPARE(third.row(), 0);
    QCOMPARE(third.data(Qt::UserRole).value<Named>().size, 9.0);
    QVERIFY(!second.isValid());
}

void TestRowModel::rowsWithoutKeysStayWhereTheyAre() {
    RowModel<Step> model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    model.show({{"stop"}, {"start"}});
    const QPersistentModelIndex first = model.index(0);
    QSignalSpy changed(&model, &Rows::dataChanged);
    model.show({{"start"}, {"start"}, {"stop"}});
    QCOMPARE(first.row(), 0);
    QCOMPARE(changed.count(), 1);
    QCOMPARE(model.count(), 3);
    model.show({{"start"}});
    QCOMPARE(model.rows(), std::vector<Step>({{"start"}}));
}

void TestRowModel::anyOrderFollowsAnyOther() {
    RowModel<Named> model;
    const QAbstractItemModelTester tester(&model, QAbstractItemModelTester::FailureReportingMode::QtTest);
    std::mt19937 random(7);  // NOLINT: the same each time
    for (int round = 0; round < 300; ++round) {
        std::vector<Named> wanted;
        for (int name = 0; name < 9; ++name)
            if (random() % 2 == 0) wanted.push_back({QString::number(name), double(random() % 3)});
        std::shuffle(wanted.begin(), wanted.end(), random);
        model.show(wanted);
        QCOMPARE(model.rows(), wanted);
    }
}

void TestRowModel::manyRows() {
    RowModel<Named> model;
    std::vector<Named> rows;
    for (int i = 0; i < 50'000; ++i) rows.push_back({QStringLiteral("key/%1").arg(i, 6), double(i)});
    QSignalSpy inserted(&model, &Rows::rowsInserted);
    model.show(rows);
    rows.insert(rows.begin(), 1000, Named());
    for (int i = 0; i < 1000; ++i) rows[std::size_t(i)].name = QStringLiteral("before/%1").arg(i);
    model.show(rows);
    QCOMPARE(inserted.count(), 2);  // not one for each row
    QCOMPARE(model.rows(), rows);
}

RAFTARIUM_TEST_CLASS(TestRowModel)
#include "test_row_model.moc"
