@"%~dp0..\kq.bat" kafka-console-share-consumer %*
