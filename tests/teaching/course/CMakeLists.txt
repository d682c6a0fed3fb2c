raftarium_tests(course LABEL unit SOURCES test_course.cpp test_course_search.cpp test_guides.cpp DEPS raftarium_course)
