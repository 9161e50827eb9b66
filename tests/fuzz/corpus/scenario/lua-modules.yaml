version: 1
duration: 1s
cluster: {process: lua, script: "require 'a.b'", modules: {a.b: "pcall(require, 'c')"}}
