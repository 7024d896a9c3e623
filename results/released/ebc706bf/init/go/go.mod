module example.com/replog

go 1.22.0
