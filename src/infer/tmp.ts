declare global {
  var inferLog: any;
}

export {};
