# Only for the first install: the topic and the user must then survive by themselves.
provisioning:
  topics:
    - {name: orders, partitions: 3}
  users:
    - {name: shop, existingSecret: shop-kq}
