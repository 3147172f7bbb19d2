resalehub_test(config
  cores_test.cpp
  explain_test.cpp
  load_test.cpp
  metric_test.cpp
  stage_test.cpp
)
