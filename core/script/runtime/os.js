exports.EOL = "\n";
