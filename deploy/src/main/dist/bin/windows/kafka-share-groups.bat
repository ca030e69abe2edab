@"%~dp0..\kq.bat" kafka-share-groups %*
