resalehub_test(config
  explain_test.cpp
  load_test.cpp
  metric_test.cpp
  stage_test.cpp
)
