# Prints a part's results as a Markdown table, and judges them by their targets. Follows results.awk.
function number(x,   text) {
  if (x != int(x) && x < 100 && x > -100) return sprintf(x >= 10 ? "%.1f" : "%.2f", x)
  text = sprintf("%.0f", x)
  while (match(text, /[0-9][0-9][0-9][0-9]($|,)/)) text = substr(text, 1, RSTART) "," substr(text, RSTART + 1)
  return text
}

# Sets first and last to the smallest and largest size that has the figure, and lowest and highest to its extremes.
function survey(name,   column, x) {
  first = last = ""
  for (column = 1; column <= size_count; column++) {
    if (!((name, size[column]) in value)) continue
    x = value[name, size[column]]
    if (first == "") { first = size[column]; lowest = highest = x }
    last = size[column]
    if (x < lowest) lowest = x
    if (x > highest) highest = x
  }
}

function verdict(name, goal,   limit) {
  if (goal == "") return ""
  if (first == "") return "not measured"
  limit = substr(goal, index(goal, " ") + 1) + 0
  if (goal == "linear" || goal ~ /x$/) {
    if (first == last) return "not measured"
    if (goal == "linear") limit = last / first
    return value[name, last] <= limit * value[name, first] ? "met" : "**missed**"
  }
  return highest <= limit && (goal ~ /^<=/ || lowest == limit) ? "met" : "**missed**"
}

END {
  header = "| " size_name; rule = "|---"
  for (column = 1; column <= size_count; column++) { header = header " | " number(size[column]); rule = rule "|--:" }
  print header " | Growth | Target | Result |"
  print rule "|--:|---|---|"
  for (row = 1; row <= row_count; row++) {
    name = figure[row]
    if (name == "-") { print "| **" title[row] "** |"; continue }
    survey(name)
    line = "| " title[row] (first == "" || unit[name] ~ /^(count|brokers|series)$/ ? "" : " (" unit[name] ")")
    for (column = 1; column <= size_count; column++)
      line = line " | " ((name, size[column]) in value ? number(value[name, size[column]]) : "-")
    growth = first != last && value[name, first] > 0 ? sprintf("%.2fx", value[name, last] / value[name, first]) : "-"
    print line " | " growth " | " target[row] " | " verdict(name, target[row]) " |"
  }
  print ""
  print "Run " conditions "."
}
