module example.com/replog

go 1.27.0
